package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.LongCalls;
import java.util.concurrent.TimeUnit;

/**
 * Sums the CPU time of the code under one timeout: a run of a test method, or the lambda of an assertion. Counting
 * steps would not do, since a step takes anything from a tenth of a nanosecond to many microseconds.
 */
final class TimedScope {

    /** Extra time for class loading and JIT compilation. Under plain JUnit, an earlier test may already have done both. */
    private static final long WARM_UP_MILLIS = 1_000;

    /** An upper bound on the time for counting one step. It is subtracted, so that counting never uses up a timeout. */
    private static final long NANOS_OF_STEP = 10;

    private static final long NANOS_OF_CALL = 100;

    private final long allowedNanos;
    private final long stepsOfCall;
    private final long stepsBefore;
    private long usedNanos;
    private long cpuBefore;
    private boolean wasInSubmission;
    private long overheadBefore;
    private volatile int samplesOverdue;

    /** @param stepsBefore how many the test has taken so far */
    TimedScope(long millis, CallLimits limits, long stepsBefore) {
        this.allowedNanos = TimeUnit.MILLISECONDS.toNanos(millis + WARM_UP_MILLIS)
                * limits.grading().orElseThrow().slowdown();
        this.stepsOfCall = Math.max(limits.steps(), TimeUnit.MILLISECONDS.toSeconds(millis * Limits.STEPS_OF_SECOND));
        this.stepsBefore = stepsBefore;
    }

    long stepsOfCall() {
        return stepsOfCall;
    }

    /** Whether the finished calls have taken so many steps that only time can tell whether they are too slow. */
    boolean outgrowsSteps(long stepsOfTest) {
        return stepsOfTest - stepsBefore > Math.min(stepsOfCall, Limits.STEPS_OF_SECOND);
    }

    /** Whether the call under way would take several timeouts to reach its limit of steps. */
    boolean isCostlyToCount(long stepsTaken, LongCalls judge) {
        return stepsOfCall > Limits.STEPS_OF_SLOW_CALL && !judge.needsSteps(stepsTaken, stepsOfCall);
    }

    /**
     * Charges the time since the last sample, if both samples show the submission. One sample is not enough: the JVM
     * takes stack traces only at safepoints, so time in the kit's short methods can appear as their caller's.
     * All numbers are running totals.
     */
    void sample(long cpuNanos, long steps, long calls, boolean isInSubmission) {
        long overhead = steps * NANOS_OF_STEP + calls * NANOS_OF_CALL;
        if (wasInSubmission && isInSubmission) {
            usedNanos += Math.max(0, cpuNanos - cpuBefore - Math.abs(overhead - overheadBefore));
        }
        wasInSubmission = isInSubmission;
        cpuBefore = cpuNanos;
        overheadBefore = overhead;
        samplesOverdue = usedNanos > allowedNanos ? samplesOverdue + 1 : 0;
    }

    boolean isHalfUsed() {
        return usedNanos > allowedNanos / 2;
    }

    int samplesOverdue() {
        return samplesOverdue;
    }
}
