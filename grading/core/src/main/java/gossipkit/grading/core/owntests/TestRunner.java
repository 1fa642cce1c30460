package gossipkit.grading.core.owntests;

import static java.util.function.Predicate.not;

import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.owntests.TestList.Test;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.DataFileClass;
import gossipkit.grading.remote.testrunner.TestMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles, finds and runs the tests of one learner. A fault in them costs its own test or file, never the others. */
public final class TestRunner {

    private static final int REASONS_SHOWN = 20;
    private static final int NAMES_SHOWN = 5;

    /** A group of this many tests meets all mutants before the next starts, so later tests cannot use up its time. */
    private static final int GROUP_SIZE = 100;

    private static final String NO_ASSERTION = "No kill counts, since no test that fails on a mutant has an assertion."
            + " Check what the code does, for example with assertEquals.";

    private final SubjectSources sources;
    private final TestBytecode code;
    private final List<OwnTestResult> results = new ArrayList<>();
    private final List<UngradedCode> leftOut;
    /** The names of tests that never use the lab's classes, and the places of code that only they use. */
    private final Set<String> unrelated;

    private final List<String> remarks;
    private final Set<Implementation> confirmed = new HashSet<>();

    private TestRunner(SubjectSources sources, CompiledTests compiled) {
        this.sources = sources;
        this.code = new TestBytecode(sources, compiled);
        this.leftOut = new ArrayList<>(compiled.leftOut());
        this.unrelated = new HashSet<>(compiled.unrelated());
        this.remarks = new ArrayList<>(LabKind.of(sources.lab()).remarksOnMove(sources.files()));
    }

    /**
     * Compiles the tests, and runs them on the correct implementations and the mutants.
     *
     * @param bench called only after the tests are found, so that the bench can be prepared meanwhile
     * @param seed of all random numbers that the tests draw
     * @throws Ungradable if no test can run
     */
    public static TestResults run(
            SubjectSources sources, Supplier<TestBench> bench, long seed, IsolatedTests isolated, Progress progress)
            throws Ungradable {
        try (TestProcess process = isolated.newProcess(sources.lab())) {
            return run(sources, isolated.compile(sources.withoutData()), bench, seed, process, progress);
        }
    }

    static TestResults run(
            SubjectSources sources,
            CompiledTests compiled,
            Supplier<TestBench> bench,
            long seed,
            TestProcess process,
            Progress progress)
            throws Ungradable {
        CompiledTests withData = CsvSourceRewriter.addedTo(compiled, sources);
        process.load(withData, seed);
        Optional<Consumer<Implementation>> linker =
                TestConnector.of(sources.lab()).linker(sources.lab(), withData, process, seed);
        TestRunner runner = new TestRunner(sources.withoutData(), compiled);
        List<Test> tests = runner.find(process);
        if (!tests.isEmpty()) {
            TestBench ready = bench.get();
            runner.grade(
                    tests,
                    new SingleTestRunner(process, linker),
                    ready,
                    TestRounds.of(sources, ready.reference(), seed),
                    progress);
        }
        return runner.results();
    }

    private List<Test> find(TestProcess process) {
        TestList list = new TestList(code, process);
        leftOut.addAll(list.leftOut());
        List<Test> all = new ArrayList<>(list.tests());
        all.stream()
                .filter(test -> unrelated.contains(test.declaredName()))
                .forEach(test -> unrelated.add(test.name()));
        all.sort(Comparator.comparing(test -> unrelated.contains(test.name())));
        reportOverLimit(all.stream().skip(Limits.TESTS).toList());
        return all.stream().limit(Limits.TESTS).toList();
    }

    /** Tests that never use the lab's classes cannot cost points, so they get only a remark. */
    private void reportOverLimit(List<Test> tests) {
        String tooMany = "only the first " + Limits.TESTS + " tests by name are graded."
                + " Join similar ones in a @ParameterizedTest.";
        tests.stream()
                .filter(test -> !unrelated.contains(test.name()))
                .forEach(test -> leftOut.add(leftOutAtDeclaration(test, Verdict.NOT_FOUND, tooMany)));
        addRemark(
                "These tests are past the limit of " + Limits.TESTS + " and name no class of this lab, so they did not"
                        + " run: ",
                tests.stream().map(Test::name).filter(unrelated::contains));
    }

    private void grade(List<Test> tests, SingleTestRunner runs, TestBench bench, TestRounds rounds, Progress progress) {
        GuessDetector guesses = new GuessDetector(runs, bench, rounds);
        Map<Test, SingleTestGrader> passed = new LinkedHashMap<>();
        for (int start = 0; start < tests.size(); start += GROUP_SIZE) {
            Map<Test, SingleTestGrader> group = new LinkedHashMap<>();
            for (Test test : tests.subList(start, Math.min(tests.size(), start + GROUP_SIZE))) {
                try {
                    SingleTestGrader grader = new SingleTestGrader(runs, bench, rounds, test, guesses);
                    grader.findKills();
                    group.put(test, grader);
                } catch (TestRejectedException rejected) {
                    reject(test, rejected);
                }
                progress.ended(tests.indexOf(test), tests.size());
            }
            group.forEach(this::finish);
            passed.putAll(group);
        }
        if (sources.lab().isTestsOnly() && killWithoutAssertion(tests, passed, bench)) {
            passed.values().forEach(SingleTestGrader::forfeitKills);
            remarks.add(NO_ASSERTION);
        }
        // A slow test at the end must not use up the time that the kills of the others still need.
        runs.renewBudget();
        try {
            guesses.search();
            runs.restart();
            passed.forEach((test, grader) -> confirm(test, grader, guesses, tests.size()));
        } catch (TestRejectedException outOfTime) {
            passed.keySet().forEach(test -> reject(test, outOfTime));
        }
        progress.ended(tests.size(), tests.size());
        results.sort(Comparator.comparing(OwnTestResult::name));
    }

    private void finish(Test test, SingleTestGrader grader) {
        grader.finish();
        if (grader.untried() > 0) {
            String why = "the time ran out before " + test.name() + " had met " + grader.untried() + " of the mutants.";
            leftOut.add(code.leftOut(Optional.empty(), test.method(), Verdict.NOT_FOUND, why));
        }
    }

    /** Whether tests kill, but none of those asserts. If all mutants throw, mere calls would earn all points. */
    private boolean killWithoutAssertion(List<Test> tests, Map<Test, SingleTestGrader> passed, TestBench bench) {
        List<TestMethod> killers = passed.keySet().stream()
                .filter(test -> !passed.get(test).killed().isEmpty())
                .map(Test::method)
                .toList();
        return !killers.isEmpty()
                && !code.hasAssertion(
                        killers,
                        tests.stream().map(Test::method).toList(),
                        bench.original().compiled());
    }

    /** Confirms the test's kills and records its result. Kills that another test has confirmed need no more runs. */
    private void confirm(Test test, SingleTestGrader grader, GuessDetector guesses, int tests) {
        List<Implementation> disputed = guesses.forfeitedBy(test);
        List<Implementation> kills = new ArrayList<>(grader.killed());
        kills.removeAll(disputed);
        try {
            grader.confirm(kills.stream().filter(not(confirmed::contains)).toList(), tests, code.reachesStaticState());
            kills.retainAll(grader.killed());
            confirmed.addAll(kills);
            results.add(new OwnTestResult(
                    test.name(),
                    Optional.empty(),
                    kills.stream().map(Implementation::name).toList(),
                    grader.reached(),
                    grader.wrongRows().stream().map(row -> fault(test, row)).toList(),
                    guesses.contradicting(test),
                    disputed.stream().map(Implementation::name).toList()));
        } catch (TestRejectedException rejected) {
            reject(test, rejected);
        }
    }

    private void reject(Test test, TestRejectedException rejected) {
        if (rejected.result().trapped()) {
            leftOut.add(leftOutAtFailure(test, rejected.result()));
        } else {
            results.add(OwnTestResult.wrong(test.name(), fault(test, rejected)));
        }
    }

    private OwnTestFailure fault(Test test, TestRejectedException rejected) {
        TestResult result = rejected.result();
        return new OwnTestFailure(
                rejected.on(),
                result.outcome(),
                result.message(),
                leftOutAtFailure(test, result).place());
    }

    /** Locates the failure. If it is a trap, the cause is a missing data file, uncompiled code or forbidden code. */
    private UngradedCode leftOutAtFailure(Test test, TestResult result) {
        UngradedCode asTrap = new UngradedCode(
                Optional.empty(), result.file(), result.line(), Verdict.NOT_COMPILED, result.message());
        Verdict cause = result.trapped() && code.traps().contains(asTrap) ? asTrap.cause() : Verdict.FORBIDDEN;
        if (result.message().startsWith(DataFileClass.MISSING)) {
            return leftOutAtDeclaration(test, Verdict.NOT_FOUND, result.message());
        }
        return result.line() > 0
                ? new UngradedCode(Optional.of(test.name()), result.file(), result.line(), cause, result.message())
                : leftOutAtDeclaration(test, Verdict.FORBIDDEN, result.message());
    }

    private UngradedCode leftOutAtDeclaration(Test test, Verdict cause, String reason) {
        return code.leftOut(Optional.of(test.name()), test.method(), cause, reason);
    }

    /** Also lists forbidden or broken code that no test has reached, since a test may reach it after the next edit. */
    private TestResults results() throws Ungradable {
        Set<String> places = leftOut.stream().map(UngradedCode::place).collect(Collectors.toCollection(HashSet::new));
        code.traps().stream().filter(trap -> places.add(trap.place())).forEach(leftOut::add);
        summariseCodeOfOtherLabs();
        leftOut.sort(UngradedCode.ORDER);
        if (results.isEmpty()) {
            throw nothingToGrade();
        }
        List<String> shown = Stream.concat(
                        results.stream().map(OwnTestResult::name),
                        leftOut.stream().map(UngradedCode::testOrPlace))
                .filter(unrelated::contains)
                .toList();
        return new TestResults(results, leftOut, remarks, shown);
    }

    /** Code that neither compiles nor uses the lab's classes belongs to another lab, unless it misspells their names. */
    private void summariseCodeOfOtherLabs() {
        List<UngradedCode> ofOtherLabs = leftOut.stream()
                .filter(one -> one.cause() == Verdict.NOT_COMPILED && unrelated.contains(one.testOrPlace()))
                .toList();
        leftOut.removeAll(ofOtherLabs);
        addRemark(
                "These tests are not graded. They do not compile here and name no class of this lab, so they"
                        + " may belong to another lab: ",
                ofOtherLabs.stream().flatMap(one -> one.test().stream()));
    }

    /** Adds no remark if there are no tests to name. */
    private void addRemark(String introduction, Stream<String> testNames) {
        List<String> names = testNames.sorted().toList();
        if (!names.isEmpty()) {
            remarks.add(introduction
                    + names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                    + (names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more." : "."));
        }
    }

    private Ungradable nothingToGrade() {
        if (leftOut.isEmpty()) {
            return new Ungradable(
                    Verdict.NOT_FOUND, sources.name(), "no test in " + sources.name() + ": write @Test before each");
        }
        UngradedCode first = leftOut.stream()
                .filter(one -> one.test().isPresent())
                .findFirst()
                .orElse(leftOut.get(0));
        List<SourceError> reasons = leftOut.stream()
                .map(one -> one.test().isPresent()
                        ? SourceError.of(one.text())
                        : new SourceError(one.file(), one.line(), one.reason()))
                .toList();
        return new Ungradable(first.cause(), sources.name(), SourceError.first(REASONS_SHOWN, reasons));
    }
}
