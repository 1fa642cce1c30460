package gossipkit.grading.core.owntests;

import gossipkit.grading.core.owntests.TestRounds.Round;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.sandbox.TestResult;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.TestMethod;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one of a learner's tests on one implementation at a time, within a CPU budget for all runs. */
final class SingleTestRunner {

    /** A run is stopped when more rows than this have failed. */
    static final int FAILED_ROWS_MAX = 1_000;

    /** @param cutOff whether it was stopped at one of the limits of a {@link CallSession} */
    record Run(TestResult result, CallTranscript transcript, int calls, boolean cutOff) {}

    /** @param earlier the tests that run before it, with the same static fields */
    record Sequence(TestMethod test, List<TestMethod> earlier) {}

    private final TestProcess process;
    private final Optional<Consumer<Implementation>> linker;
    private final Map<TestMethod, Boolean> hitsLimit = new HashMap<>();
    private Duration cpuDeadline;

    /**
     * @param linker sends an implementation to the tests' process. Only an imported lab has one: its calls bypass the
     * grader, and so cannot be replayed
     */
    SingleTestRunner(TestProcess process, Optional<Consumer<Implementation>> linker) {
        this.process = process;
        this.linker = linker;
        renewBudget();
    }

    void renewBudget() {
        cpuDeadline = cpuTime().plus(Limits.COMPUTING_OF_TESTS);
    }

    /** Makes the next run start in a new JVM. */
    void restart() {
        process.close();
    }

    Run run(Sequence tests, Implementation on, Round round) throws TestRejectedException {
        return run(tests, on, round, Limits.CALLS_OF_TEST, FAILED_ROWS_MAX);
    }

    Run run(Sequence tests, Implementation on, Round round, int callsMax, int failedRowsMax)
            throws TestRejectedException {
        linker.ifPresent(link -> link.accept(on));
        CallTranscript transcript = new CallTranscript();
        try (CallSession session = session(on, round, callsMax)) {
            TestResult result = process.run(
                    tests.test(), tests.earlier(), round.otherOrder(), failedRowsMax, transcript.recording(session));
            TestResult stopped = new TestResult(Outcome.TIMED_OUT, CallSession.STOPPED);
            return new Run(session.wasStopped() ? stopped : result, transcript, session.calls(), session.wasStopped());
        }
    }

    /** The test after the earlier tests of its class, except those that hit a limit and would stop it too. */
    Sequence afterEarlierTests(TestList.Test test, Implementation on, Round round) throws TestRejectedException {
        List<TestMethod> withinLimits = new ArrayList<>();
        for (TestMethod next : test.earlier()) {
            if (!hitsLimit.containsKey(next)) {
                hitsLimit.put(
                        next,
                        run(new Sequence(next, withinLimits), on, round)
                                .result()
                                .wasStopped());
            }
            if (!hitsLimit.get(next)) {
                withinLimits.add(next);
            }
        }
        return new Sequence(test.method(), withinLimits);
    }

    /** Whether another implementation is known to give the same answers, so that the test need not run on it. */
    boolean answersAlike(Run run, Implementation other, Round round) throws TestRejectedException {
        try (CallSession session = session(other, round, Limits.CALLS_OF_TEST)) {
            return linker.isEmpty() && run.transcript().isRepeatedBy(session);
        }
    }

    private CallSession session(Implementation on, Round round, int callsMax) throws TestRejectedException {
        if (cpuTime().compareTo(cpuDeadline) > 0) {
            String why = "all runs of all tests may take " + Limits.COMPUTING_OF_TESTS.toMinutes()
                    + " minutes of CPU time, and these are used up";
            throw new TestRejectedException("the implementations", new TestResult(Outcome.TIMED_OUT, why));
        }
        return new CallSession(on, round.secret(), callsMax, this::cpuTime);
    }

    private Duration cpuTime() {
        return process.computed().plusNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }
}
