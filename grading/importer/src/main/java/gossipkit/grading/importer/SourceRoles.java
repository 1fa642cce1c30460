package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.Role;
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
 * Assigns a {@link Role} to each Java file of an imported project, which decides whether learners write it, get it or
 * never see it. Options take precedence over the earlier import, and that over guesses from the code.
 */
final class SourceRoles {
    private static final Pattern MODEL = Pattern.compile(
            "(^|-)(model|oracle|reference|ref|solution|sol|expected|correct|teacher|staff|instructor)(-|$)");

    private final Exercise exercise;
    private final ExerciseFolder folder;
    private final EarlierLab earlier;
    private final ImportOptions options;
    private final List<Source> named;
    private final Map<Source, Role> roles = new HashMap<>();
    private final List<Source> written;
    private final HiddenMarks marks;
    private final HiddenTests hidden;

    /** The names that tests, given types and the starter's declarations use. */
    private final Set<String> needed = new HashSet<>();

    /** @throws UsageError if options contradict each other, or nothing is left for learners to write */
    SourceRoles(Exercise exercise, ImportOptions options, EarlierLab earlier) {
        this.exercise = exercise;
        this.folder = exercise.folder();
        this.earlier = earlier;
        this.options = options;
        named = exercise.named(options.classes());
        assign(named, Role.LEARNER);
        assign(exercise.named(options.given()), Role.GIVEN);
        List<Source> secret = exercise.named(HiddenMarks.wholeFiles(options.hidden()));
        assign(secret.stream().filter(one -> !isOfTests(one)).toList(), Role.PRIVATE);
        List<Source> shown = exercise.named(HiddenMarks.wholeFiles(options.visible()));
        for (Source source : exercise.used()) {
            if (!shown.contains(source) && isPrivateClass(source)) {
                roles.putIfAbsent(source, Role.PRIVATE);
            } else if (shown.contains(source) || isOfTests(source)) {
                roles.putIfAbsent(source, Role.TESTS);
            }
        }
        followUses();
        written = new ArrayList<>(with(Role.LEARNER));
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
        folder.reachedFrom(written).forEach(helper -> roles.putIfAbsent(helper, Role.LEARNER));
        exercise.used().forEach(ofModel -> roles.putIfAbsent(ofModel, Role.PRIVATE));
        Set<String> privateData = folder.starterFiles().stringsOfPrivateData(exercise.used(), options);
        boolean allNeedPrivateData =
                with(Role.LEARNER, Role.GIVEN).stream().flatMap(Source::strings).anyMatch(privateData::contains);
        marks = new HiddenMarks(exercise, written, with(Role.TESTS), options, earlier);
        hidden = new HiddenTests(
                with(Role.TESTS).stream().map(exercise::tree).toList(),
                Stream.concat(
                                with(Role.PRIVATE).stream().flatMap(one -> one.qualifiedNames().stream()),
                                privateData.stream())
                        .collect(Collectors.toSet()),
                symbol -> marks.hides(symbol) || allNeedPrivateData);
        with(Role.TESTS).stream().filter(hidden::covers).forEach(test -> roles.put(test, Role.PRIVATE));
        keepBackWhatOnlyHiddenTestsUse();
        if (exercise.isTestsOnly()) {
            written.forEach(this::requirePublishable);
        } else if (folder.starterFiles().isNamed() && folder.starterHasAllVisibleTests() && named.isEmpty()) {
            leaveToLearnersWhatTheStarterLacks();
        }
    }

    /** Refuses a class to test that learners may not get whole. An update may change it without a new starter. */
    private void requirePublishable(Source tested) {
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
        boolean isWhole = written.stream().allMatch(this::isSurelyInStarter);
        List<Source> neededByStarter = folder.reachedFrom(with(Role.GIVEN).stream()
                .filter(one -> isWhole && folder.starter().stream().anyMatch(copy -> copy.uses(one)))
                .toList());
        for (Source source : with(Role.GIVEN)) {
            if (!isSurelyInStarter(source)
                    && !isPublishedByOption(source)
                    && earlier.roleOf(source).isEmpty()
                    && !neededByStarter.contains(source)) {
                roles.put(source, Role.LEARNER);
                written.add(source);
            }
        }
    }

    private void keepBackWhatOnlyHiddenTestsUse() {
        List<Source> start = new ArrayList<>(with(Role.LEARNER));
        with(Role.GIVEN).stream()
                .filter(one -> isPublishedByOption(one)
                        || earlier.roleOf(one).isPresent()
                        || isSurelyInStarter(one)
                        || isUsedByVisibleTests(one))
                .forEach(start::add);
        List<Source> isPublic = folder.reachedFrom(start);
        with(Role.GIVEN).stream().filter(one -> !isPublic.contains(one)).forEach(one -> roles.put(one, Role.PRIVATE));
    }

    /** A wildcard import in a visible test counts as a use, since it does not compile without its target. */
    private boolean isUsedByVisibleTests(Source source) {
        boolean isBesideLearners =
                written.stream().anyMatch(one -> one.packageName().equals(source.packageName()));
        return source.qualifiedNames().stream().anyMatch(hidden::showsText)
                || with(Role.TESTS).stream()
                        .anyMatch(test -> test.text().contains(source.qualifiedName() + ".*")
                                || !isBesideLearners
                                        && test.references().importedPackages().contains(source.packageName()));
    }

    /** A starter that was only guessed may really be an autograder's folder, with the only copy of private classes. */
    private boolean isSurelyInStarter(Source source) {
        return folder.inStarter(source)
                .filter(copy -> folder.starterFiles().isNamed() || !copy.equals(source))
                .isPresent();
    }

    private void assign(List<Source> sources, Role role) {
        for (Source source : sources) {
            if (roles.getOrDefault(source, role) != role) {
                throw source.refusal("is named by two of --class, --given and --hidden: remove one");
            }
            roles.put(source, role);
        }
    }

    private boolean isOfTests(Source source) {
        return earlier.roleOf(source)
                .filter(role -> role != Role.PRIVATE)
                .map(role -> role == Role.TESTS)
                .orElseGet(() -> folder.isOfTests(source));
    }

    private boolean isPrivateClass(Source source) {
        return !folder.hasTests(source)
                && earlier.roleOf(source).map(role -> role == Role.PRIVATE).orElseGet(() -> isSecondSolution(source));
    }

    /** Whether the class is a second solution that tests compare with, judging by its name and by the starter. */
    private boolean isSecondSolution(Source source) {

        if (!exercise.hasLogic(source)
                || isSurelyInStarter(source)
                || isPartOfStartersProgram(source)
                || hasOwnTests(source) && !hasNamesake(source)) {
            return false;
        }
        if (folder.isOfTests(source) && source.name().matches(".*(Oracle|Solution).*")) {
            return true;
        }
        return exercise.used().stream()
                .filter(twin -> !folder.isOfTests(twin) && exercise.hasLogic(twin))
                .filter(twin -> !folder.reachedFrom(List.of(twin)).contains(source))
                .filter(twin ->
                        !Collections.disjoint(methodsOf(twin), methodsOf(source)) || isNamedAfterStub(source, twin))
                .anyMatch(twin -> isNamedAsModel(source) && !isNamedAsModel(twin)
                        || isSurelyInStarter(twin)
                                && methodsOf(twin).containsAll(methodsOf(source))
                                && Collections.disjoint(source.words(), Set.of("extends", "implements")));
    }

    /** Whether the names pair up like {@code ReferenceStack} and a starter's {@code Stack}, whatever their methods. */
    private boolean isNamedAfterStub(Source source, Source twin) {
        return folder.inStarter(source).isPresent()
                && isSurelyInStarter(twin)
                && isNamedAsModel(source)
                && source.name().contains(twin.name())
                && !source.uses(twin);
    }

    private boolean isPartOfStartersProgram(Source source) {
        return folder.inStarter(source).isPresent()
                && exercise.used().stream()
                        .anyMatch(user -> user != source
                                && !folder.isOfTests(user)
                                && !isNamedAsModel(user)
                                && folder.usedBy(user).contains(source));
    }

    private boolean hasNamesake(Source source) {
        return exercise.used().stream()
                        .filter(other -> other.name().equals(source.name()))
                        .count()
                > 1;
    }

    boolean isNamedAsModel(Source source) {
        String name = hasNamesake(source) ? source.qualifiedName().replace('.', '_') : source.name();
        return MODEL.matcher(CheckInfo.kebab(name)).find();
    }

    private Set<String> methodsOf(Source source) {
        return exercise.types(source)
                .flatMap(type -> type.getEnclosedElements().stream())
                .filter(member -> member.getKind() == ElementKind.METHOD
                        && !member.getModifiers().contains(Modifier.PRIVATE))
                .map(method -> method.getSimpleName().toString())
                .filter(name -> !Logic.BOILERPLATE.contains(name))
                .collect(Collectors.toSet());
    }

    /** Gives a role to each type that code visible to learners uses, directly or not. */
    private void followUses() {
        exercise.used().stream()
                .filter(one -> Logic.isException(exercise.tree(one))
                                && !exercise.hasLogic(one)
                                && !folder.starterHasAllVisibleTests()
                        || folder.inStarter(one).isPresent()
                        || earlier.roleOf(one).equals(Optional.of(Role.GIVEN)))
                .forEach(one -> roles.putIfAbsent(one, defaultRole(one, true)));
        int known = -1;
        while (known < roles.size() + needed.size()) {
            known = roles.size() + needed.size();
            Stream.of(Role.TESTS, Role.GIVEN, Role.LEARNER)
                    .forEach(role -> with(role).forEach(this::addWhatItNeeds));
        }
    }

    private void addWhatItNeeds(Source source) {
        boolean isWhole = roles.get(source) != Role.LEARNER || exercise.isTestsOnly();
        Set<String> words = isWhole
                ? source.words()
                : folder.inStarter(source)
                        .map(Source::words)
                        .orElseGet(() -> skeleton(source).names());
        words.forEach(word -> needed.add(word.replace("\"", "")));
        folder.usedBy(source).stream()
                .filter(other -> isWhole || !Collections.disjoint(words, other.types()))
                .forEach(other -> roles.putIfAbsent(other, defaultRole(other, isWhole)));
    }

    private Role defaultRole(Source source, boolean isUsedByWhatLearnersGet) {
        if (exercise.isTestsOnly()) {
            return earlier.roleOf(source).orElse(isToBeTested(source) ? Role.LEARNER : Role.GIVEN);
        }
        Optional<Role> decided = earlier.roleOf(source)
                .or(() -> folder.inStarter(source).map(copy -> source.hasSameCode(copy) ? Role.GIVEN : Role.LEARNER));
        if (decided.isPresent()) {
            return decided.get();
        } else if (source.hasMarkedSolution()) {
            return Role.LEARNER;
        } else if (!named.isEmpty() && isUsedByWhatLearnersGet) {
            return Role.GIVEN;
        }
        boolean isClass = exercise.types(source).anyMatch(type -> type.getKind() == ElementKind.CLASS);
        return exercise.hasLogic(source) || hasOwnTests(source) && isClass ? Role.LEARNER : Role.GIVEN;
    }

    /** A class that is missing from a starter with other classes may serve only the private tests. */
    private boolean isToBeTested(Source source) {
        return named.isEmpty()
                && (exercise.hasLogic(source) || hasOwnTests(source))
                && (folder.inStarter(source).isPresent()
                        || folder.starter().stream().allMatch(folder::isOfTests));
    }

    private boolean hasOwnTests(Source source) {
        return exercise.used().stream()
                .anyMatch(test -> test != source
                        && test.name().replaceFirst("^Test|Tests?$", "").equals(source.name()));
    }

    boolean isPublishedByOption(Source source) {
        return options.published().anyMatch(source::isNamed);
    }

    boolean isHiddenByOption(Source source) {
        return options.hidden().stream().anyMatch(source::isNamed);
    }

    Exercise exercise() {
        return exercise;
    }

    Skeleton skeleton(Source source) {
        return new Skeleton(exercise.tree(source), needed, source.marked());
    }

    /** The hidden classes and members of a visible file. */
    List<String> cutFrom(Source source) {
        return hidden.covers(source)
                ? List.of()
                : hidden.outermost().stream()
                        .filter(name -> source.qualifiedNames().contains(name.replaceFirst("[#$].*", "")))
                        .toList();
    }

    /** The hidden classes and members of all visible files. */
    List<String> cut() {
        return with(Role.TESTS).stream()
                .flatMap(source -> cutFrom(source).stream())
                .sorted()
                .toList();
    }

    HiddenMarks marks() {
        return marks;
    }

    HiddenTests hidden() {
        return hidden;
    }

    /** The files with one of those roles, in the order of their paths. */
    List<Source> with(Role... wanted) {
        return exercise.used().stream()
                .filter(one -> List.of(wanted).contains(roles.getOrDefault(one, Role.UNUSED)))
                .toList();
    }

    /** The files that learners must write: the reference without its helpers. */
    List<Source> written() {
        return written;
    }

    /**
     * The class by which a submission is found. Preferred, in this order, is a class that is in the starter, has its
     * own file, and was named first with {@code --class}.
     */
    Source mainClass() {
        return written.stream()
                .min(Comparator.comparing((Source one) -> folder.inStarter(one).isEmpty())
                        .thenComparing(one -> !one.file().endsWith(one.name() + ".java"))
                        .thenComparing(one -> named.indexOf(one) != 0)
                        .thenComparing(one -> with(Role.TESTS, Role.PRIVATE).stream()
                                .noneMatch(test -> test.name().contains(one.name()))))
                .orElseThrow();
    }
}
