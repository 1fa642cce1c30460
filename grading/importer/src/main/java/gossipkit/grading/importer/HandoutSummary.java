package gossipkit.grading.importer;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.Markers;
import gossipkit.grading.core.imported.Role;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** The three lists that end an import: what learners get, what is kept back, and what the kit has guessed. */
final class HandoutSummary {

    private final Draft draft;
    private final SourceRoles roles;
    private final ExerciseFolder folder;
    private final Publication publication;
    private final List<String> published;

    HandoutSummary(Draft draft) {
        this.draft = draft;
        roles = draft.roles();
        folder = roles.exercise().folder();
        publication = draft.publication();
        published = publication.published(draft.earlier());
    }

    String text() {
        return list("Learners get", handedOut()) + list("Kept back", keptBack()) + list("Guessed", guessed());
    }

    private static String list(String heading, String lines) {
        return "\n" + heading + "\n" + (lines.isEmpty() ? "  nothing\n" : lines);
    }

    private static String line(String what, Stream<String> names) {
        List<String> all = names.distinct()
                .map(name -> name.endsWith(".java") ? FilenameUtils.getName(name) : name)
                .toList();
        return all.isEmpty() ? "" : "  " + what + ": " + ImportSummary.firstOf(all) + "\n";
    }

    private Stream<String> paths(Role... wanted) {
        return publication.roles().keySet().stream()
                .filter(path -> List.of(wanted).contains(publication.roles().get(path)));
    }

    private boolean isReplaced(String path) {
        Optional<Path> inKeptStarter = Optional.of(folder.files().get(path))
                .filter(any -> draft.earlier().hasNamedStarter());
        return publication
                .copyOf(path)
                .or(() -> inKeptStarter)
                .filter(draft::hasStarterFor)
                .isPresent();
    }

    private String handedOut() {
        return line(
                        "the starter",
                        draft.starter().files().keySet().stream()
                                .sorted(Comparator.comparing(path -> !path.endsWith(".java"))))
                + line("given files", paths(Role.GIVEN).filter(path -> !isReplaced(path)))
                + line("visible tests and their data", paths(Role.TESTS).filter(path -> !isReplaced(path)))
                + line("libraries", LabYaml.namesOf(roles.exercise().libraries().jars()).stream());
    }

    private String keptBack() {
        List<String> unused = Stream.concat(draft.withoutRole().stream(), paths(Role.UNUSED))
                .filter(path -> !isStartersCopy(path))
                .toList();
        return line("the reference", paths(Role.LEARNER))
                + line(
                        "the solution's copies, since learners get the starter's (--visible FILE hands one out)",
                        Stream.concat(paths(Role.TESTS, Role.PRIVATE), unused.stream())
                                .filter(path -> isReplaced(path) && !publication.isSameInStarter(path)))
                + line(
                        "hidden tests and private files (--visible NAME hands one out)",
                        Stream.concat(
                                paths(Role.PRIVATE).filter(path -> !isReplaced(path)),
                                roles.with(Role.TESTS).stream()
                                        .filter(test -> !isReplaced(test.path()))
                                        .flatMap(test -> roles.cutFrom(test).stream())))
                + line(
                        "the marked parts of",
                        draft.instructions().stream()
                                .filter(page -> !folder.starterFiles().isNamed()
                                        && page.toString().endsWith(".md"))
                                .filter(page -> !Markers.in(page.toString(), TextFile.read(page))
                                        .isEmpty())
                                .map(page -> page.getFileName().toString()))
                + line(
                        "other files (--given FILE hands one out)",
                        unused.stream().filter(path -> !isReplaced(path)));
    }

    /** The starter may lie inside the exercise. Then its files have no role there, but learners get them. */
    private boolean isStartersCopy(String path) {
        Path file = folder.files().get(path);
        boolean isOfStarter = folder.starterFiles().files().containsValue(file)
                || folder.starter().stream().anyMatch(one -> one.file().equals(file));
        return isOfStarter
                && (draft.hasStarterFor(file)
                        || paths(Role.GIVEN, Role.TESTS)
                                .anyMatch(other -> publication.copyOf(other).equals(Optional.of(file))));
    }

    private String guessed() {
        boolean isNamed = folder.starterFiles().isNamed() || draft.earlier().hasNamedStarter();
        Predicate<String> isGuess = path -> !published.contains(path)
                && !isReplaced(path)
                && draft.earlier().roleOf(path).isEmpty();
        return line(
                        "this is the starter (--starter DIR names it)",
                        folder.starter().stream().filter(one -> !isNamed).map(one -> "./" + one.sourceRoot()))
                + line(
                        "learners write these (--class NAME)",
                        roles.written().stream()
                                .filter(one ->
                                        publication.options().classes().stream().noneMatch(one::isNamed))
                                .map(Source::path)
                                .filter(isGuess))
                + line(
                        "learners may see what is not marked in these (read the lab's starter folder)",
                        roles.written().stream()
                                .filter(one -> !isNamed
                                        && folder.inStarter(one).isEmpty()
                                        && MarkedStarter.of(one, roles).isPresent())
                                .map(Source::path))
                + line(
                        "learners may see these (--hidden NAME or --exclude NAME keeps one back)",
                        paths(Role.GIVEN, Role.TESTS).filter(isGuess))
                + line(
                        "these count as hidden, but learners get them with your starter (--hidden NAME keeps one back)",
                        Stream.concat(
                                        paths(Role.PRIVATE),
                                        roles.with(Role.TESTS).stream()
                                                .filter(test ->
                                                        !roles.cutFrom(test).isEmpty())
                                                .map(Source::path))
                                .filter(path -> publication.options().hidden().isEmpty()
                                        && isReplaced(path)
                                        && publication.isSameInStarter(path)))
                + line(
                        "these have changed, and learners may still see them (--starter DIR compares them)",
                        draft.earlier().published().stream()
                                .filter(path -> publication.isHandedOut(path)
                                        && !published.contains(path)
                                        && !isReplaced(path)));
    }
}
