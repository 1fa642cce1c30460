package gossipkit.grading.core.imported;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CallLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The step, call and CPU limits of an imported test. They are tight only with a timeout or {@code strictLimits}. */
public final class CheckLimits {

    /** The key in {@code lab.yaml} that makes all tests grade speed. */
    public static final String STRICT_KEY = "strictLimits";

    /** The build writes this index file into a lab that has strict limits. */
    static final String STRICT_INDEX = "chosen-limit.txt";

    private static final int LENIENT_CALLS_FACTOR = 10;

    /** A timeout excludes the kit's own work, so a test's total CPU time is limited too, to this many timeouts. */
    private static final int CPU_TIME_PER_TIMEOUT = 8;

    private static final int TEST_LIMITS_PER_TASK = 10;

    /** The grader's own process starts without the optimising compiler. */
    private static final int LOCAL_TIME_FACTOR = 3;

    private CheckLimits() {}

    public static boolean isStrict(Lab lab) {
        return lab.project().index(STRICT_INDEX, false).isPresent();
    }

    /** The limits of a check, which runs in the sandbox or else in the grader's process. */
    public static CallLimits of(CheckInfo check, boolean sandboxed) {
        Lab lab = check.lab();
        CallLimits strict = CallLimits.times(lab.limitFactor());
        Optional<Long> timeout = TimeoutReader.millisOf(check);
        CallLimits limits = timeout.map(
                        millis -> widened(strict, TimeUnit.MILLISECONDS.toSeconds(millis * Limits.STEPS_OF_SECOND)))
                .orElseGet(() -> withoutTimeout(lab));
        long cpuMillis = Math.max(
                computing(lab, sandboxed).toMillis(),
                timeout.orElse(0L) * CPU_TIME_PER_TIMEOUT * (sandboxed ? 1 : LOCAL_TIME_FACTOR));
        boolean timed = timeout.isPresent();
        String endlessLoopGroup = timed ? check.id() : check.item().id() + (check.hidden() ? " hidden" : "");
        return new CallLimits(
                limits.steps(),
                limits.calls(),
                TimeoutReader.ofWholeMethod(check).orElse(0L),
                Optional.of(new CallLimits.Grading(
                        endlessLoopGroup,
                        timed && sandboxed ? Long.MAX_VALUE : strict.steps(), // steps before the heap is guarded
                        cpuMillis,
                        timeout.orElse(0L), // real sleep
                        lab.weights().rows(check.id()).orElse(0), // 0: all rows must pass
                        timed,
                        Math.max(limits.steps(), withoutTimeout(lab).steps()), // for calls outside the timeout
                        sandboxed ? 1 : LOCAL_TIME_FACTOR)));
    }

    /** Those limits for a mutant, which also fails the check if it sleeps for longer than the timeout. */
    public static CallLimits ofMutant(CheckInfo check, CallLimits limits) {
        return limits.withTimeout(TimeoutReader.ofWholeMethod(check).orElse(0L));
    }

    /** The step and call limits of a test without a timeout. */
    public static CallLimits withoutTimeout(Lab lab) {
        CallLimits strict = CallLimits.times(lab.limitFactor());
        return isStrict(lab) ? strict : widened(strict, Limits.STEPS_OF_SLOW_CALL);
    }

    private static CallLimits widened(CallLimits strict, long steps) {
        return new CallLimits(Math.max(strict.steps(), steps), strict.calls() * LENIENT_CALLS_FACTOR);
    }

    /** The CPU time limit of a test without a timeout. */
    public static Duration computing(Lab lab, boolean sandboxed) {
        return Collections.max(List.of(Limits.COMPUTING_OF_CHECK, CheckSandbox.timeLimit(lab)))
                .multipliedBy(sandboxed ? 1 : LOCAL_TIME_FACTOR);
    }

    /** The CPU time limit of a task in the sandbox, given the highest limit among its tests. */
    public static Duration computingOfTask(int limitFactor, Duration ofTest) {
        return Collections.max(
                List.of(Limits.COMPUTING_OF_TASK.multipliedBy(limitFactor), ofTest.multipliedBy(TEST_LIMITS_PER_TASK)));
    }

    /** The CPU time limit of a test with a timeout in the sandbox, for all its rows and repetitions. */
    static Duration computingOfTimedTest(CallLimits limits) {
        return limits.computing(Duration.ZERO).multipliedBy(TEST_LIMITS_PER_TASK + limits.rows());
    }
}
