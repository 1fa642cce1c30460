package gossipkit.grading.importer;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.SolutionMarkers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** Writes the three lists that end an import's output: what learners get, what is kept back, what was guessed. */
final class HandoutSummary {

    private final LabDraft draft;
    private final SourceRoles roles;
    private final ExerciseFolder folder;
    private final PublishedFiles publication;
    private final List<String> published;

    HandoutSummary(LabDraft draft) {
        this.draft = draft;
        roles = draft.roles();
        folder = roles.exercise().folder();
        publication = draft.publication();
        published = publication.published(draft.earlier());
    }

    String text() {
        return list("Learners get", handedOut())
                + list("Kept back", keptBack())
                + list("Guessed", guessed())
                + commands();
    }

    private String commands() {
        String commands = "";
        if (!guessed().isEmpty() && !hasNamedStarter()) {
            commands += "  To say what learners get, name a folder with exactly that:\n"
                    + updateCommand(Stream.of("--starter", "DIR"));
        }
        if (guessedClasses().findAny().isPresent() && !roles.exercise().isTestsOnly()) {
            commands += "  To say what they write, run this, with --given for each class that they get whole,\n"
                    + "  and --hidden for each that only your tests use:\n"
                    + updateCommand(roles.written().stream().flatMap(one -> Stream.of("--class", one.qualifiedName())));
        }
        return commands;
    }

    private String updateCommand(Stream<String> options) {
        List<Object> words = new ArrayList<>(
                List.of("lab", "import", draft.yaml().card().texts("id").get(0), folder.root(), "--update"));
        publication.options().solution().ifPresent(path -> words.addAll(List.of("--solution", path)));
        publication.options().starter().ifPresent(path -> words.addAll(List.of("--starter", path)));
        options.forEach(words::add);
        return "    " + KitCommand.of(words.toArray()) + "\n";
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

    private Stream<String> paths(FileRole... wanted) {
        return publication.roles().keySet().stream()
                .filter(path -> List.of(wanted).contains(publication.roles().get(path)));
    }

    /** Whether learners get the starter's copy of that file, and not the project's. */
    private boolean isReplacedByStarter(String path) {
        Optional<Path> inKeptStarter = Optional.of(folder.files().get(path))
                .filter(any -> draft.earlier().hasNamedStarter());
        return publication
                .copyOf(path)
                .or(() -> inKeptStarter)
                .filter(draft::hasStarterFor)
                .isPresent();
    }

    private String handedOut() {
        ExerciseJars libraries = roles.exercise().libraries();
        return line(
                        "the starter",
                        draft.starter().files().keySet().stream()
                                .sorted(Comparator.comparing(path -> !path.endsWith(".java"))))
                + (roles.exercise().isTestsOnly()
                        ? line("the classes to test, and their mutants", paths(FileRole.LEARNER))
                        : "")
                + line("given files", paths(FileRole.GIVEN).filter(path -> !isReplacedByStarter(path)))
                + line("visible tests and their data", paths(FileRole.TESTS).filter(path -> !isReplacedByStarter(path)))
                + line(
                        "libraries",
                        Stream.of(libraries.jars(), libraries.offered())
                                .flatMap(jars -> LabYaml.namesOf(jars).stream()));
    }

    private String keptBack() {
        List<String> unused = Stream.concat(draft.withoutRole().stream(), paths(FileRole.UNUSED))
                .filter(path -> !isStartersCopy(path))
                .toList();
        return (roles.exercise().isTestsOnly() ? "" : line("the reference", paths(FileRole.LEARNER)))
                + line(
                        "the solution's copies, since learners get the starter's (--visible FILE hands one out)",
                        Stream.concat(paths(FileRole.TESTS, FileRole.PRIVATE), unused.stream())
                                .filter(path -> isReplacedByStarter(path) && !publication.isSameInStarter(path)))
                + line(
                        "hidden tests and private files (--visible NAME hands one out)",
                        Stream.concat(
                                paths(FileRole.PRIVATE).filter(path -> !isReplacedByStarter(path)),
                                roles.with(FileRole.TESTS).stream()
                                        .filter(test -> !isReplacedByStarter(test.path()))
                                        .flatMap(test -> roles.cutFrom(test).stream())))
                + line(
                        "the marked parts of",
                        draft.instructions().stream()
                                .filter(page -> !folder.starterFiles().isNamed()
                                        && page.toString().endsWith(".md"))
                                .filter(page -> !SolutionMarkers.in(page.toString(), TextFile.read(page))
                                        .isEmpty())
                                .map(page -> page.getFileName().toString()))
                + line(
                        "other files (--given FILE hands one out)",
                        unused.stream().filter(path -> !isReplacedByStarter(path)));
    }

    /** The starter may lie inside the teacher's project. Then its files have no role, but learners get them. */
    private boolean isStartersCopy(String path) {
        Path file = folder.files().get(path);
        boolean isOfStarter = folder.starterFiles().files().containsValue(file)
                || folder.starter().stream().anyMatch(one -> one.file().equals(file));
        return isOfStarter
                && (draft.hasStarterFor(file)
                        || paths(FileRole.GIVEN, FileRole.TESTS)
                                .anyMatch(other -> publication.copyOf(other).equals(Optional.of(file))));
    }

    private boolean hasNamedStarter() {
        return folder.starterFiles().isNamed() || draft.earlier().hasNamedStarter();
    }

    /** Whether the file's role was guessed: no option, starter or earlier import has decided it. */
    private boolean isGuess(String path) {
        return !published.contains(path)
                && !isReplacedByStarter(path)
                && draft.earlier().roleOf(path).isEmpty();
    }

    private Stream<String> guessedClasses() {
        return roles.written().stream()
                .filter(one -> publication.options().classes().stream().noneMatch(one::isNamed))
                .map(ExerciseSource::path)
                .filter(this::isGuess);
    }

    private String guessed() {
        boolean isNamed = hasNamedStarter();
        return line(
                        "this is the starter (--starter DIR names it)",
                        folder.starter().stream().filter(one -> !isNamed).map(one -> "./" + one.sourceRoot()))
                + line(
                        "learners " + (roles.exercise().isTestsOnly() ? "test" : "write") + " these (--class NAME)",
                        guessedClasses())
                + line(
                        "learners may see what is not marked in these (read the lab's starter folder)",
                        roles.written().stream()
                                .filter(one -> !isNamed
                                        && folder.inStarter(one).isEmpty()
                                        && MarkedStarter.of(one, roles).isPresent())
                                .map(ExerciseSource::path))
                + line(
                        "learners may see these (--hidden NAME or --exclude NAME keeps one back)",
                        paths(FileRole.GIVEN, FileRole.TESTS).filter(this::isGuess))
                + line(
                        "these count as hidden, but learners get them with your starter (--hidden NAME keeps one back)",
                        Stream.concat(
                                        paths(FileRole.PRIVATE),
                                        roles.with(FileRole.TESTS).stream()
                                                .filter(test ->
                                                        !roles.cutFrom(test).isEmpty())
                                                .map(ExerciseSource::path))
                                .filter(path -> !publication.cutsStartersCopyOf(path)
                                        && isReplacedByStarter(path)
                                        && publication.isSameInStarter(path)))
                + line(
                        "these have changed, and learners may still see them (--starter DIR compares them)",
                        draft.earlier().published().stream()
                                .filter(path -> publication.isHandedOut(path)
                                        && !published.contains(path)
                                        && !isReplacedByStarter(path)));
    }
}
