package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.lab.CheckInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;

/**
 * Assigns a {@link FileRole} to each Java file of an imported project. It decides whether learners write it, get it or
 * never see it. Options take precedence over the earlier import, and that over guesses from the code.
 * The starter is <i>named</i> if {@code --starter} gives its folder. Otherwise the import has guessed it.
 */
final class SourceRoles {
    private static final Pattern SOLUTION_WORD = Pattern.compile(
            "(^|-)(model|oracle|reference|ref|solution|sol|expected|correct|teacher|staff|instructor)(-|$)");

    private final CompiledExercise exercise;
    private final ExerciseFolder folder;
    private final EarlierLab earlier;
    private final ImportOptions options;
    private final List<ExerciseSource> named; // by --class
    private final Map<ExerciseSource, FileRole> roles = new HashMap<>();
    private final List<ExerciseSource> written;
    private final TestedClasses testedClasses;
    private final HiddenTestHints hints;
    private final HiddenTests hidden;

    /** The names that tests, given types and the starter's declarations use. */
    private final Set<String> needed = new HashSet<>();

    /** @throws UsageError if options contradict each other, or nothing is left for learners to write */
    SourceRoles(CompiledExercise exercise, ImportOptions options, EarlierLab earlier) {
        this.exercise = exercise;
        this.folder = exercise.folder();
        this.earlier = earlier;
        this.options = options;
        testedClasses = new TestedClasses(exercise);
        named = exercise.named(options.classes());
        assign(named, FileRole.LEARNER);
        assign(exercise.named(options.given()), FileRole.GIVEN);
        List<ExerciseSource> secret = exercise.named(HiddenTestHints.wholeFiles(options.hidden()));
        assign(secret.stream().filter(one -> !isTestCode(one)).toList(), FileRole.PRIVATE);
        List<ExerciseSource> shown = exercise.named(HiddenTestHints.wholeFiles(options.visible()));
        for (ExerciseSource source : exercise.used()) {
            if (!shown.contains(source) && isPrivateClass(source)) {
                roles.putIfAbsent(source, FileRole.PRIVATE);
            } else if (shown.contains(source) || isTestCode(source)) {
                roles.putIfAbsent(source, FileRole.TESTS);
            }
        }
        assignRolesToUsedTypes();
        written = new ArrayList<>(with(FileRole.LEARNER));
        if (written.isEmpty()) {
            throw new UsageError("the tests in " + folder.root() + " use no class that "
                    + (folder.starter().isEmpty() || exercise.isTestsOnly()
                            ? "has logic of its own"
                            : "differs from the starter")
                    + (exercise.isTestsOnly()
                            ? ": name the classes to test with --class"
                            : ": name the classes that learners write with --class"
                                    + ". If they write only tests, add --tests-only"));
        }
        folder.reachedFrom(written).forEach(helper -> roles.putIfAbsent(helper, FileRole.LEARNER));
        exercise.used().forEach(leftover -> roles.putIfAbsent(leftover, FileRole.PRIVATE));
        Set<String> privateData = folder.starterFiles().stringsOfPrivateData(exercise.used(), options);
        boolean allNeedPrivateData = with(FileRole.LEARNER, FileRole.GIVEN).stream()
                .flatMap(ExerciseSource::strings)
                .anyMatch(privateData::contains);
        hints = new HiddenTestHints(exercise, written, with(FileRole.TESTS), options, earlier);
        hidden = new HiddenTests(
                with(FileRole.TESTS).stream().map(exercise::tree).toList(),
                Stream.concat(
                                with(FileRole.PRIVATE).stream().flatMap(one -> one.qualifiedNames().stream()),
                                privateData.stream())
                        .collect(Collectors.toSet()),
                symbol -> hints.hides(symbol) || allNeedPrivateData);
        with(FileRole.TESTS).stream().filter(hidden::covers).forEach(test -> roles.put(test, FileRole.PRIVATE));
        keepBackWhatOnlyHiddenTestsUse();
        if (exercise.isTestsOnly()) {
            written.forEach(this::requireFullyPublic);
        } else if (folder.starterFiles().isNamed() && folder.starterHasAllVisibleTests() && named.isEmpty()) {
            leaveToLearnersWhatTheStarterLacks();
        }
    }

    /** With --tests-only, refuses a class that has private parts. Only an update may outdate the starter's copy. */
    private void requireFullyPublic(ExerciseSource tested) {
        boolean differs = folder.inStarter(tested).isPresent()
                && !folder.isSameInStarter(tested)
                && (options.starter().isPresent() || !earlier.hasNamedStarter());
        if (differs || !tested.marked().isEmpty()) {
            throw tested.refusal((differs ? "differs from the starter's copy" : "has a part that is marked as private")
                    + ", but with --tests-only learners get all of it. "
                    + (differs ? "Make both copies equal" : "Remove that part or its markers"));
        }
    }

    /** Learners write a class that the starter lacks, even without logic, unless a complete starter needs it. */
    private void leaveToLearnersWhatTheStarterLacks() {
        boolean isStarterComplete = written.stream().allMatch(this::isSurelyInStarter);
        List<ExerciseSource> neededByStarter = folder.reachedFrom(with(FileRole.GIVEN).stream()
                .filter(one -> isStarterComplete && folder.starter().stream().anyMatch(copy -> copy.uses(one)))
                .toList());
        for (ExerciseSource source : with(FileRole.GIVEN)) {
            if (!isSurelyInStarter(source)
                    && !isPublishedByOption(source)
                    && earlier.roleOf(source).isEmpty()
                    && !neededByStarter.contains(source)) {
                roles.put(source, FileRole.LEARNER);
                written.add(source);
            }
        }
    }

    private void keepBackWhatOnlyHiddenTestsUse() {
        List<ExerciseSource> start = new ArrayList<>(with(FileRole.LEARNER));
        with(FileRole.GIVEN).stream()
                .filter(one -> isPublishedByOption(one)
                        || earlier.roleOf(one).isPresent()
                        || isSurelyInStarter(one)
                        || isUsedByVisibleTests(one))
                .forEach(start::add);
        List<ExerciseSource> reachableByLearners = folder.reachedFrom(start);
        with(FileRole.GIVEN).stream()
                .filter(one -> !reachableByLearners.contains(one))
                .forEach(one -> roles.put(one, FileRole.PRIVATE));
    }

    /** A wildcard import in a visible test counts as a use, since it does not compile without its target. */
    private boolean isUsedByVisibleTests(ExerciseSource source) {
        boolean isBesideLearners =
                written.stream().anyMatch(one -> one.packageName().equals(source.packageName()));
        return source.qualifiedNames().stream().anyMatch(hidden::showsText)
                || with(FileRole.TESTS).stream()
                        .anyMatch(test -> test.text().contains(source.qualifiedName() + ".*")
                                || !isBesideLearners
                                        && test.references().importedPackages().contains(source.packageName()));
    }

    /** A starter that was only guessed may really be an autograder's folder, with the only copy of private classes. */
    private boolean isSurelyInStarter(ExerciseSource source) {
        return folder.inStarter(source)
                .filter(copy -> folder.starterFiles().isNamed() || !copy.equals(source))
                .isPresent();
    }

    private void assign(List<ExerciseSource> sources, FileRole role) {
        for (ExerciseSource source : sources) {
            if (roles.getOrDefault(source, role) != role) {
                throw source.refusal("is named by two of --class, --given and --hidden: remove one");
            }
            roles.put(source, role);
        }
    }

    private boolean isTestCode(ExerciseSource source) {
        return earlier.roleOf(source)
                .filter(role -> role != FileRole.PRIVATE)
                .map(role -> role == FileRole.TESTS)
                .orElseGet(() -> folder.isTestCode(source));
    }

    private boolean isPrivateClass(ExerciseSource source) {
        return !folder.hasTests(source)
                && earlier.roleOf(source)
                        .map(role -> role == FileRole.PRIVATE)
                        .orElseGet(() -> isSecondSolution(source));
    }

    /** Whether the class is a second solution that tests compare with, judging by its name and by the starter. */
    private boolean isSecondSolution(ExerciseSource source) {

        if (!exercise.hasLogic(source)
                || isSurelyInStarter(source)
                || isPartOfStartersProgram(source)
                || testedClasses.isInNameOfTest(source) && !hasNamesake(source)) {
            return false;
        }
        if (folder.isTestCode(source) && source.name().matches(".*(Oracle|Solution).*")) {
            return true;
        }
        return exercise.used().stream()
                .filter(counterpart -> !folder.isTestCode(counterpart) && exercise.hasLogic(counterpart))
                .filter(counterpart -> !folder.reachedFrom(List.of(counterpart)).contains(source))
                .filter(counterpart -> !Collections.disjoint(methodsOf(counterpart), methodsOf(source))
                        || isNamedAfterStub(source, counterpart))
                .anyMatch(counterpart -> isNamedLikeSolution(source) && !isNamedLikeSolution(counterpart)
                        || isSurelyInStarter(counterpart)
                                && methodsOf(counterpart).containsAll(methodsOf(source))
                                && Collections.disjoint(source.words(), Set.of("extends", "implements")));
    }

    /** Whether the names pair up like {@code ReferenceStack} and a starter's {@code Stack}, whatever their methods. */
    private boolean isNamedAfterStub(ExerciseSource source, ExerciseSource counterpart) {
        return folder.inStarter(source).isPresent()
                && isSurelyInStarter(counterpart)
                && isNamedLikeSolution(source)
                && source.name().contains(counterpart.name())
                && !source.uses(counterpart);
    }

    private boolean isPartOfStartersProgram(ExerciseSource source) {
        return folder.inStarter(source).isPresent()
                && exercise.used().stream()
                        .anyMatch(user -> user != source
                                && !folder.isTestCode(user)
                                && !isNamedLikeSolution(user)
                                && folder.usedBy(user).contains(source));
    }

    private boolean hasNamesake(ExerciseSource source) {
        return exercise.used().stream()
                        .filter(other -> other.name().equals(source.name()))
                        .count()
                > 1;
    }

    boolean isNamedLikeSolution(ExerciseSource source) {
        String name = hasNamesake(source) ? source.qualifiedName().replace('.', '_') : source.name();
        return SOLUTION_WORD.matcher(CheckInfo.kebab(name)).find();
    }

    private Set<String> methodsOf(ExerciseSource source) {
        return exercise.types(source)
                .flatMap(type -> type.getEnclosedElements().stream())
                .filter(member -> member.getKind() == ElementKind.METHOD
                        && !member.getModifiers().contains(Modifier.PRIVATE))
                .map(method -> method.getSimpleName().toString())
                .filter(name -> !LogicDetector.BOILERPLATE.contains(name))
                .collect(Collectors.toSet());
    }

    /** Gives a role to each type that code visible to learners uses, directly or not. */
    private void assignRolesToUsedTypes() {
        exercise.used().stream()
                .filter(one -> LogicDetector.isException(exercise.tree(one))
                                && !exercise.hasLogic(one)
                                && !folder.starterHasAllVisibleTests()
                        || folder.inStarter(one).isPresent()
                        || earlier.roleOf(one).equals(Optional.of(FileRole.GIVEN)))
                .forEach(one -> roles.putIfAbsent(one, defaultRole(one, true)));
        int previousSize = -1;
        while (previousSize < roles.size() + needed.size()) {
            previousSize = roles.size() + needed.size();
            Stream.of(FileRole.TESTS, FileRole.GIVEN, FileRole.LEARNER)
                    .forEach(role -> with(role).forEach(this::addWhatItNeeds));
        }
    }

    private void addWhatItNeeds(ExerciseSource source) {
        boolean isHandedOut = roles.get(source) != FileRole.LEARNER || exercise.isTestsOnly();
        Set<String> words = isHandedOut
                ? source.words()
                : folder.inStarter(source)
                        .map(ExerciseSource::words)
                        .orElseGet(() -> skeleton(source).names());
        words.forEach(word -> needed.add(word.replace("\"", "")));
        folder.usedBy(source).stream()
                .filter(other -> isHandedOut || !Collections.disjoint(words, other.types()))
                .forEach(other -> roles.putIfAbsent(other, defaultRole(other, isHandedOut)));
    }

    private FileRole defaultRole(ExerciseSource source, boolean isUsedByWhatLearnersGet) {
        if (exercise.isTestsOnly()) {
            return earlier.roleOf(source).orElse(isToBeTested(source) ? FileRole.LEARNER : FileRole.GIVEN);
        }
        Optional<FileRole> decided = earlier.roleOf(source)
                .or(() -> folder.inStarter(source)
                        .map(copy -> source.hasSameCode(copy) ? FileRole.GIVEN : FileRole.LEARNER));
        if (decided.isPresent()) {
            return decided.get();
        } else if (source.hasMarkedSolution()) {
            return FileRole.LEARNER;
        } else if (!named.isEmpty() && isUsedByWhatLearnersGet) {
            return FileRole.GIVEN;
        }
        return exercise.hasLogic(source) || testedClasses.contain(source) ? FileRole.LEARNER : FileRole.GIVEN;
    }

    /** A class that is missing from a starter with other classes may serve only the private tests. */
    private boolean isToBeTested(ExerciseSource source) {
        return named.isEmpty()
                && (exercise.hasLogic(source) || testedClasses.isInNameOfTest(source) || testedClasses.contain(source))
                && (folder.inStarter(source).isPresent()
                        || folder.starter().stream().allMatch(folder::isTestCode));
    }

    /** The classes that a first import would guess to be a task, and that only an earlier import has made given. */
    List<ExerciseSource> stillGiven() {
        return with(FileRole.GIVEN).stream()
                .filter(one -> !exercise.isTestsOnly() && !earlier.hasNamedStarter() && testedClasses.contain(one))
                .filter(one -> !isPublishedByOption(one) && !earlier.published().contains(one.path()))
                .toList();
    }

    boolean isPublishedByOption(ExerciseSource source) {
        return options.published().anyMatch(source::isNamed);
    }

    boolean isHiddenByOption(ExerciseSource source) {
        return options.hidden().stream().anyMatch(source::isNamed);
    }

    CompiledExercise exercise() {
        return exercise;
    }

    SourceSkeleton skeleton(ExerciseSource source) {
        return new SourceSkeleton(exercise.tree(source), needed, source.marked());
    }

    /** The hidden classes and members of a visible file. */
    List<String> cutFrom(ExerciseSource source) {
        return hidden.covers(source)
                ? List.of()
                : hidden.outermost().stream()
                        .filter(name -> source.qualifiedNames().contains(name.replaceFirst("[#$].*", "")))
                        .toList();
    }

    /** The hidden classes and members of all visible files. */
    List<String> cut() {
        return with(FileRole.TESTS).stream()
                .flatMap(source -> cutFrom(source).stream())
                .sorted()
                .toList();
    }

    HiddenTestHints hints() {
        return hints;
    }

    HiddenTests hidden() {
        return hidden;
    }

    /** The files with one of those roles, in the order of their paths. */
    List<ExerciseSource> with(FileRole... wanted) {
        return exercise.used().stream()
                .filter(one -> List.of(wanted).contains(roles.getOrDefault(one, FileRole.UNUSED)))
                .toList();
    }

    /** The files that learners must write: the reference without its helpers. */
    List<ExerciseSource> written() {
        return written;
    }

    /** The class by which a submission is found. Prefers: in the starter, in its own file, first in {@code --class}. */
    ExerciseSource mainClass() {
        return written.stream()
                .min(Comparator.comparing(
                                (ExerciseSource one) -> folder.inStarter(one).isEmpty())
                        .thenComparing(one -> !one.file().endsWith(one.name() + ".java"))
                        .thenComparing(one -> named.indexOf(one) != 0)
                        .thenComparing(one -> with(FileRole.TESTS, FileRole.PRIVATE).stream()
                                .noneMatch(test -> test.name().contains(one.name()))))
                .orElseThrow();
    }
}
