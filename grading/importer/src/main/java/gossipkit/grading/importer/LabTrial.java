package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.CheckSession;
import gossipkit.grading.core.imported.ForbiddenSignatures;
import gossipkit.grading.core.imported.LimitFactor;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The trial run of {@code lab import}: runs a lab's tests on its reference, its starter and generated mutants. */
public final class LabTrial {
    /** The limits of the reference, before the trial has found out what it needs. */
    static final CallLimits WIDEST_LIMITS = CallLimits.times(1_000);

    private static final int PROBLEMS_SHOWN = 10;
    private static final int MESSAGE_CHARS_MAX = 600;

    /** The number of seeds for code that may use randomness: as many as {@code verify} uses for a mutant. */
    private static final int SEEDS = 4;

    private final Lab lab;
    private final TrialRunner runner;
    private final Set<String> countedBefore;
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final List<String> passedByStarter = new ArrayList<>();
    private final Map<String, CheckAnswer.Rows> rowsOfStarter = new HashMap<>();
    private final SortedSet<String> missingInStarter = new TreeSet<>();
    private final SortedMap<String, Integer> rows = new TreeMap<>();

    /** The checks that were skipped or aborted on the reference, each with the first such answer. */
    private final Map<CheckInfo, CheckAnswer> skipped = new LinkedHashMap<>();

    /** The checks that count, each with the steps and calls that the reference needs for it. */
    private final Map<CheckInfo, Usage> checks = new LinkedHashMap<>();

    /**
     * @param checks the ids of the tests that count
     * @param rows how many cases each test has
     * @param leftOut for each test that does not count, the reason, by the test's id
     * @param missingInStarter the declarations that learners must add or change
     * @param limitFactor multiplies the usual limits on steps and calls, so that the reference has headroom
     */
    public record Result(
            List<String> checks,
            SortedMap<String, Integer> rows,
            SortedMap<String, String> leftOut,
            List<String> passedByStarter,
            Map<String, CheckAnswer.Rows> rowsOfStarter,
            SortedSet<String> missingInStarter,
            int limitFactor,
            MutantSearch.Result mutants) {}

    /** Thrown if the reference fails tests only when they run after other tests of their class. */
    static final class InterferingTests extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InterferingTests(Set<String> problems) {
            super(String.join("\n", problems));
        }
    }

    private LabTrial(Lab lab, TrialRunner runner, Set<String> countedBefore) {
        this.countedBefore = countedBefore;
        this.lab = lab;
        this.runner = runner;
    }

    /** Runs the trial again for a lab that is already imported. */
    public static Result repeat(Lab lab, KitFolder kit) throws IOException {
        if (!lab.isImported()) {
            throw new UsageError(lab + " is not an imported lab");
        }
        SortedMap<String, String> reference = new TreeMap<>();
        CodeSources.filesIn(kit.solution(lab)).forEach((path, file) -> reference.put(path, TextFile.read(file)));
        try {
            List<CheckInfo> checks = CheckCatalogue.of(lab).checks();
            return run(lab, checks, List.of(), reference, kit.exercise(lab), Set.of(), what -> {});
        } catch (InterferingTests e) {
            throw new UsageError(
                    e.getMessage() + "\nEach passes alone: correct the tests, or set isolateTests in lab.yaml", e);
        }
    }

    /**
     * Throws a UsageError if the reference fails, or if a test cannot be counted.
     *
     * @param mustCount the classes in which each test that JUnit finds must be a check
     * @param countedBefore the ids of the checks before an update
     */
    static Result run(
            Lab lab,
            List<CheckInfo> checks,
            List<Class<?>> mustCount,
            SortedMap<String, String> reference,
            Path starter,
            Set<String> countedBefore,
            Consumer<String> progress) {
        try (CheckSandbox sandbox = new CheckSandbox(lab);
                CheckSession process = sandbox.open(new Budget())) {
            return new LabTrial(lab, new TrialRunner(new Subjects(), process), countedBefore)
                    .run(
                            checks,
                            linked -> new UncountedTests(lab, process.testsIn(mustCount, linked)),
                            new SubjectSources("the reference", lab, reference),
                            starter,
                            progress);
        } catch (Ungradable why) {
            throw refusal(why);
        }
    }

    static UsageError refusal(Ungradable why) {
        why.requireSubjectAtFault();
        return new UsageError(why.subject() + " cannot be graded: " + why.reason());
    }

    private Result run(
            List<CheckInfo> all,
            Function<LinkedSubject, UncountedTests> discovery,
            SubjectSources reference,
            Path starter,
            Consumer<String> progress)
            throws Ungradable {
        Pattern randomness = Pattern.compile("(?i)random|shuffle|jqwik|Subject.*seed");
        int seeds = lab.project().tests(true).values().stream().anyMatch(randomness.asPredicate())
                        || reference.files().values().stream().anyMatch(randomness.asPredicate())
                ? SEEDS
                : 1;
        CompiledSubject compiled = runner.subjects().compile(reference);
        LinkedSubject linked = runner.link(compiled);
        tryReference(linked, all, seeds, progress);
        leaveOutSkippedTests(discovery.apply(linked));
        progress.accept("running the tests on the starter");
        boolean starterHasRun = tryStarter(starter);
        leaveOutFreeTests(new FreeTests(runner, compiled, limitFactor()), starterHasRun);
        return new Result(
                checks.keySet().stream().map(CheckInfo::id).toList(),
                rows,
                leftOut,
                passedByStarter,
                rowsOfStarter,
                missingInStarter,
                limitFactor(),
                new MutantSearch(runner, reference, checks, seeds).run(progress));
    }

    /** The sources that are graded if a learner hands in that folder. */
    static SubjectSources handedIn(String name, Lab lab, Path folder) throws Ungradable {
        return new Submission(name, Optional.empty(), name, new TreeMap<>(Map.of(name, folder))).read(lab);
    }

    private void tryReference(LinkedSubject reference, List<CheckInfo> all, int seeds, Consumer<String> progress) {
        Set<String> problems = new LinkedHashSet<>();
        boolean failuresPassAlone = true;
        for (int seed = 1; seed <= seeds && problems.isEmpty(); seed++) {
            for (CheckInfo check : all) {
                progress.accept("running the task " + check.item().id() + " on the reference");
                CheckAnswer answer = runner.run(reference, check, seed, WIDEST_LIMITS);
                rows.putIfAbsent(check.id(), Math.max(1, answer.rows().ended()));
                Kind kind = answer.ending().kind();
                if (failuresPassAlone && kind != Kind.PASSED && kind != Kind.SKIPPED) {
                    failuresPassAlone = !kind.isCutOff() && runner.passesAlone(reference, check, seed, WIDEST_LIMITS);
                }
                switch (kind) {
                    case PASSED -> checks.putIfAbsent(check, answer.usage());
                    case SKIPPED -> skipped.putIfAbsent(check, answer);
                    case FORBIDDEN -> problems.add(answer.ending().message());
                    default ->
                        problems.add("the reference fails " + check.id() + (seed > 1 ? " with the seed " + seed : "")
                                + ": " + reason(answer.ending(), check));
                }
            }
        }
        if (!problems.isEmpty()) {
            // A test may also reach such a member by reflection, or override it.
            new ForbiddenSignatures(reference.classes().classes())
                    .reasons().stream()
                            .filter(reason -> problems.stream().noneMatch(problem -> problem.contains(reason)))
                            .toList()
                            .forEach(problems::add);
        }
        if (!problems.isEmpty() && failuresPassAlone) {
            throw new InterferingTests(problems);
        } else if (!problems.isEmpty()) {
            int more = problems.size() - PROBLEMS_SHOWN;
            throw new UsageError(
                    "the exercise cannot be imported:"
                            + problems.stream()
                                    .limit(PROBLEMS_SHOWN)
                                    .map(problem -> "\n  " + problem)
                                    .collect(Collectors.joining())
                            + (more > 0 ? "\n  and " + more + " more" : "")
                            + "\nCorrect the reference or the test, or leave the test out with --exclude. Each test class runs alone.");
        }
    }

    private void leaveOutSkippedTests(UncountedTests uncounted) {
        skipped.forEach((check, answer) -> {
            String why = Harmless.line(answer.ending().message(), MESSAGE_CHARS_MAX);
            uncounted.addSkipped(check, why, answer.rows().passed() > 0 || checks.containsKey(check));
            if (DisabledTests.isMarked(check) && !lab.project().outline().includeDisabled()) {
                leftOut.put(check.id(), "it is disabled");
            } else {
                leftOut.put(check.id(), why.isEmpty() ? "JUnit does not run it" : "JUnit skips it: " + why);
            }
        });
        uncounted.requireNone();
    }

    private static String reason(Ending ending, CheckInfo check) {
        String place = ending.testPlace().text().isEmpty()
                ? check.type().getSimpleName() + ".java, in " + check.method().getName()
                : ending.testPlace().text();
        return Harmless.line(ending.message().strip().replaceAll("\\s+", " "), MESSAGE_CHARS_MAX) + " (at "
                + Harmless.line(place, MESSAGE_CHARS_MAX) + ")";
    }

    /**
     * Drops the tests that give points for no work. A test that the starter fails is kept, unless it is empty. A test
     * that counted before an update is dropped only if it passes both on the starter and without the learner's classes.
     */
    private void leaveOutFreeTests(FreeTests free, boolean starterHasRun) {
        for (CheckInfo check : List.copyOf(checks.keySet())) {
            boolean isNew = !countedBefore.contains(check.id());
            boolean mayBeFree = passedByStarter.contains(check.id()) || isNew && !starterHasRun;
            if (mayBeFree && free.passesWithoutLearner(check)) {
                leftOut.put(check.id(), "it passes without the learner's classes");
            } else if (isNew && free.isEmpty(check)) {
                leftOut.put(check.id(), "it is empty");
            }
        }
        checks.keySet().removeIf(check -> leftOut.containsKey(check.id()));
        passedByStarter.removeAll(leftOut.keySet());
    }

    /** Returns whether the starter can be graded. */
    private boolean tryStarter(Path folder) {
        try {
            LinkedSubject starter = runner.link(runner.subjects().compile(handedIn("the starter", lab, folder)));
            for (CheckInfo check : checks.keySet()) {
                CheckAnswer answer = runner.run(starter, check, 1, CallLimits.times(limitFactor()));
                rowsOfStarter.put(check.id(), answer.rows());
                Ending ending = answer.ending();
                if (ending.kind() == Kind.NOT_COMPILED) {
                    missingInStarter.add(ending.message());
                } else if (ending.kind() == Kind.PASSED) {
                    passedByStarter.add(check.id());
                }
            }
            return true;
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            missingInStarter.add("it cannot be graded yet: "
                    + why.reason().lines().findFirst().orElse(""));
            return false;
        }
    }

    private int limitFactor() {
        return LimitFactor.neededFor(checks.values());
    }
}
