package gossipkit.grading.instructor.importing;

import com.sun.source.tree.Tree;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides who gets each type of an exercise. */
final class Exercise {
    /** What a type is in the lab. A helper is used by the reference alone. */
    enum Role {
        LEARNERS,
        GIVEN,
        TEST,
        HELPER,
        UNUSED
    }

    private final ExerciseFolder folder;
    private final Optional<ExerciseFolder> starter;
    private final List<Source> named;
    private final Map<Source, JavaText> trees;
    private final Map<Source, Role> roles = new HashMap<>();

    /** The names that tests, given types and the starter's declarations use. */
    private final Set<String> needed = new HashSet<>();

    /**
     * Reads and compiles what the tests use.
     *
     * @throws UsageError if that does not compile, or leaves nothing for learners to write
     */
    Exercise(Path root, ImportOptions options, JavaRelease release) throws IOException {
        folder = new ExerciseFolder(root, options.starter());
        starter = options.starter().isEmpty()
                ? Optional.empty()
                : Optional.of(new ExerciseFolder(options.starter().get(), Optional.of(root)));
        named = options.classes().stream().map(this::find).toList();
        named.forEach(one -> roles.put(one, Role.LEARNERS));
        for (String name : options.given()) {
            if (roles.put(find(name), Role.GIVEN) == Role.LEARNERS) {
                throw find(name).refusal("is named by both --class and --given: remove one");
            }
        }
        List<Source> start = new ArrayList<>(testClasses());
        start.addAll(roles.keySet());
        List<Source> used = folder.reachedFrom(start);
        requireDistinctNames(used);
        trees = JavaText.analyze(used, release);
        used.stream().filter(folder::isOfTests).forEach(test -> roles.putIfAbsent(test, Role.TEST));
        assignRoles(used);
    }

    private Source find(String name) {
        List<String> known = folder.sources().stream()
                .filter(one -> !folder.hasTests(one))
                .map(Source::name)
                .toList();
        return folder.sources().stream()
                .filter(one -> name.equals(one.name()) || name.equals(one.qualifiedName()))
                .findFirst()
                .orElseThrow(() -> new UsageError("there is no class " + name + " in " + folder.root()
                        + NearestNames.orAll(name, known, "its classes are")));
    }

    private List<Source> testClasses() {
        List<Source> tests = folder.sources().stream()
                .filter(test -> folder.hasTests(test) && !roles.containsKey(test))
                .filter(test -> named.isEmpty() || !Collections.disjoint(folder.reachedFrom(List.of(test)), named))
                .toList();
        if (tests.isEmpty()) {
            throw new UsageError("there is no test of JUnit or jqwik in " + folder.root()
                    + (named.isEmpty() ? "" : " that uses " + named.get(0).name())
                    + ": name a folder that has both the reference and its tests");
        }
        return tests;
    }

    static void requireDistinctNames(List<Source> sources) {
        Map<String, Source> byName = new HashMap<>();
        for (Source source : sources) {
            Source other = byName.put(source.name(), source);
            if (other != null) {
                throw source.refusal("is also declared in " + other.file()
                        + ".\nIf one is the starter, name its folder with --starter. Otherwise rename or remove one.");
            }
        }
    }

    /** Whatever learners can see needs the types that it names, and these may name further ones. */
    private void assignRoles(List<Source> used) {
        used.stream()
                .filter(one -> Logic.isException(trees.get(one)) && !hasLogic(one)
                        || inStarter(one).isPresent())
                .forEach(one -> roles.putIfAbsent(one, defaultRole(one, true)));
        int known = -1;
        while (known < roles.size() + needed.size()) {
            known = roles.size() + needed.size();
            Stream.of(Role.TEST, Role.GIVEN, Role.LEARNERS)
                    .forEach(role -> with(role).forEach(this::addWhatItNeeds));
        }
        used.forEach(one -> roles.putIfAbsent(one, Role.HELPER));
        if (with(Role.LEARNERS).isEmpty()) {
            throw with(Role.TEST)
                    .get(0)
                    .refusal("uses no class that "
                            + (starter.isPresent() ? "differs from the starter" : "has logic of its own")
                            + ": name the classes that learners write with --class");
        }
    }

    private void addWhatItNeeds(Source source) {
        boolean isWhole = roles.get(source) != Role.LEARNERS;
        Set<String> words = isWhole ? source.words() : skeleton(source).names();
        words.forEach(word -> needed.add(word.replace("\"", "")));
        folder.usedBy(source).stream()
                .filter(other -> isWhole || words.contains(other.name()))
                .forEach(other -> roles.putIfAbsent(other, defaultRole(other, isWhole)));
    }

    private Role defaultRole(Source source, boolean isUsedByWhatLearnersGet) {
        Optional<Source> begun = inStarter(source);
        if (begun.isPresent()) {
            return source.hasSameCode(begun.get()) ? Role.GIVEN : Role.LEARNERS;
        } else if (!named.isEmpty() && isUsedByWhatLearnersGet) {
            return Role.GIVEN;
        }
        boolean hasOwnTests = with(Role.TEST).stream()
                .anyMatch(test -> test.name().replaceFirst("^Test|Tests?$", "").equals(source.name()));
        return hasLogic(source)
                        || hasOwnTests && trees.get(source).types().get(0).getKind() == Tree.Kind.CLASS
                ? Role.LEARNERS
                : Role.GIVEN;
    }

    /** The type of that name in the teacher's starter. */
    Optional<Source> inStarter(Source source) {
        return starter.stream()
                .flatMap(one -> one.sources().stream())
                .filter(one -> one.name().equals(source.name()))
                .findFirst();
    }

    boolean hasLogic(Source source) {
        return Logic.isIn(trees.get(source));
    }

    Skeleton skeleton(Source source) {
        return new Skeleton(trees.get(source), needed);
    }

    JavaText tree(Source source) {
        return trees.get(source);
    }

    ExerciseFolder folder() {
        return folder;
    }

    Optional<ExerciseFolder> starter() {
        return starter;
    }

    /** The types with one of those roles, by their paths. */
    List<Source> with(Role... wanted) {
        return folder.sources().stream()
                .filter(one -> List.of(wanted).contains(roles.getOrDefault(one, Role.UNUSED)))
                .toList();
    }

    /** The class by which a submission is found: if possible one that is in the starter, has a file of its own, and was named first. */
    Source mainClass() {
        return with(Role.LEARNERS).stream()
                .min(Comparator.comparing((Source one) -> inStarter(one).isEmpty())
                        .thenComparing(one -> !one.file().endsWith(one.name() + ".java"))
                        .thenComparing(one -> named.indexOf(one) != 0)
                        .thenComparing(one -> with(Role.TEST).stream()
                                .noneMatch(test -> test.name().contains(one.name()))))
                .orElseThrow();
    }
}
