package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.TestList.Test;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.LeftOut;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compiles, finds and runs the tests of one learner. A fault in them costs its own test or file, never the others. */
public final class TestRunner {

    private static final int REASONS_SHOWN = 20;

    private final SubjectSources sources;
    private final TestCode code;
    private final List<OwnTest> results = new ArrayList<>();
    private final List<LeftOut> leftOut;
    private final Set<String> earned = new HashSet<>();

    private TestRunner(SubjectSources sources, CompiledTests compiled) {
        this.sources = sources;
        this.code = new TestCode(sources, compiled);
        this.leftOut = new ArrayList<>(compiled.leftOut());
    }

    /**
     * Runs tests.
     *
     * @param bench asked for once the tests are found, so that it can be prepared meanwhile
     * @param seed of all random numbers that the tests draw
     * @param progress told about each test that is done
     * @throws Ungradable if not one test can run
     */
    public static TestResults run(
            SubjectSources sources, Supplier<TestBench> bench, long seed, IsolatedTests isolated, Progress progress)
            throws Ungradable {
        try (TestProcess process = isolated.newProcess()) {
            return run(sources, isolated.compile(sources), bench, seed, process, progress);
        }
    }

    /** Runs tests that are already compiled, wherever their class files come from. */
    static TestResults run(
            SubjectSources sources,
            CompiledTests compiled,
            Supplier<TestBench> bench,
            long seed,
            TestProcess process,
            Progress progress)
            throws Ungradable {
        process.load(compiled, seed);
        Optional<LinkedBench> linked = Optional.of(sources.lab())
                .filter(Lab::isImported)
                .map(lab -> new LinkedBench(lab, compiled, process, seed));
        TestRunner runner = new TestRunner(sources, compiled);
        List<Test> tests = runner.find(process);
        if (!tests.isEmpty()) {
            TestBench ready = bench.get();
            Rounds rounds = Rounds.of(sources, ready.reference(), seed);
            Duration deadline = Session.ofThisThread().plus(Limits.COMPUTING_OF_TESTS);
            Trial.Setting setting = new Trial.Setting(process, ready, linked, rounds, tests.size(), deadline);
            for (int done = 0; done < tests.size(); done++) {
                runner.run(tests.get(done), setting);
                progress.ended(done + 1, tests.size());
            }
        }
        return runner.results();
    }

    private List<Test> find(TestProcess process) {
        TestList list = new TestList(code, process);
        leftOut.addAll(list.leftOut());
        List<Test> all = list.tests();
        String tooMany = "only the first " + Limits.TESTS + " tests by name are graded."
                + " Join similar ones in a @ParameterizedTest.";
        all.stream().skip(Limits.TESTS).forEach(test -> leftOut.add(atItsName(test, Verdict.NOT_FOUND, tooMany)));
        return all.stream().limit(Limits.TESTS).toList();
    }

    private void run(Test test, Trial.Setting setting) {
        try {
            OwnTest result = new Trial(setting, test).run(earned);
            earned.addAll(result.kills());
            results.add(result);
        } catch (Trial.Rejected rejected) {
            TestResult result = rejected.result();
            LeftOut where = result.line() > 0
                    ? LeftOut.trapped(Optional.of(test.name()), result.file(), result.line(), result.message())
                    : atItsName(test, Verdict.FORBIDDEN, result.message());
            if (result.trapped()) {
                leftOut.add(where);
            } else {
                Fault fault = new Fault(rejected.on(), result.outcome(), result.message(), where.place());
                results.add(new OwnTest(test.name(), Optional.of(fault), List.of(), List.of()));
            }
        }
    }

    private LeftOut atItsName(Test test, Verdict cause, String reason) {
        return code.leftOut(Optional.of(test.name()), test.method(), cause, reason);
    }

    /** A trap that no test has reached is listed too: on another class, or after the next edit, one may. */
    private TestResults results() throws Ungradable {
        Set<String> places = leftOut.stream().map(LeftOut::place).collect(Collectors.toCollection(HashSet::new));
        code.traps().stream().filter(trap -> places.add(trap.place())).forEach(leftOut::add);
        leftOut.sort(LeftOut.ORDER);
        if (results.isEmpty()) {
            throw nothingToGrade();
        }
        return new TestResults(results, leftOut);
    }

    private Ungradable nothingToGrade() {
        if (leftOut.isEmpty()) {
            return new Ungradable(
                    Verdict.NOT_FOUND, sources.name(), "no test in " + sources.name() + ": write @Test before each");
        }
        LeftOut first = leftOut.stream()
                .filter(one -> one.test().isPresent())
                .findFirst()
                .orElse(leftOut.get(0));
        int more = leftOut.size() - REASONS_SHOWN;
        String reasons =
                leftOut.stream().limit(REASONS_SHOWN).map(LeftOut::text).collect(Collectors.joining("\n"));
        return new Ungradable(first.cause(), sources.name(), reasons + (more > 0 ? "\n... and " + more + " more" : ""));
    }
}
