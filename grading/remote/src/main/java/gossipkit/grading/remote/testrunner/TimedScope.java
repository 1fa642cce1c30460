package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;
import java.util.concurrent.TimeUnit;

/**
 * Sums the CPU time of the code under one timeout: a run of a test method, or the lambda of an assertion. Counting
 * steps would not do, since a step takes anything from a tenth of a nanosecond to many microseconds.
 */
final class TimedScope {

    /** The sandbox can be slower than plain Java, and CPU time varies with the load. Neither may cost a point. */
    private static final int TIMEOUT_FACTOR = 5;

    /** Extra time for class loading and JIT compilation. Under plain JUnit, an earlier test may have done both. */
    private static final long WARM_UP_MILLIS = 1_000;

    /** No call gets this far, because counting pauses long before. */
    private static final long STEPS_OUT_OF_REACH = Long.MAX_VALUE / 2;

    private final long allowedNanos;
    private final long stepsOfCall;
    private final long stepsBefore;
    private long usedNanos;
    private long cpuNanosAtLastSample;
    private boolean wasInSubmission;
    private volatile int samplesOverdue;

    /** @param stepsBefore how many steps the test has taken so far */
    TimedScope(long millis, CallLimits limits, long stepsBefore) {
        this.allowedNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(millis * TIMEOUT_FACTOR, millis + WARM_UP_MILLIS))
                * limits.grading().orElseThrow().slowdown();
        // The warm-up time is far longer than a very short timeout, so a step limit enforces such a timeout.
        long steps = Math.max(limits.steps(), TimeUnit.MILLISECONDS.toSeconds(millis * Limits.STEPS_OF_SECOND));
        this.stepsOfCall = steps > Limits.STEPS_OF_LONG_CALL ? STEPS_OUT_OF_REACH : steps;
        this.stepsBefore = stepsBefore;
    }

    long stepsOfCall() {
        return stepsOfCall;
    }

    /** Whether step counting must pause, since it would use up a notable part of the timeout. */
    boolean isCostlyToCount(long stepsOfTest) {
        return stepsOfTest - stepsBefore > Limits.STEPS_OF_LONG_CALL;
    }

    /**
     * Charges the time since the last sample, if both samples show the submission. One sample is not enough: the JVM
     * takes stack traces only at safepoints, so time in the kit's short methods can appear as their caller's.
     *
     * @param cpuNanos the running total of the test's thread
     */
    void sample(long cpuNanos, boolean isInSubmission) {
        if (wasInSubmission && isInSubmission) {
            usedNanos += cpuNanos - cpuNanosAtLastSample;
        }
        wasInSubmission = isInSubmission;
        cpuNanosAtLastSample = cpuNanos;
        samplesOverdue = usedNanos > allowedNanos ? samplesOverdue + 1 : 0;
    }

    /** Charges time in which the test has really waited, such as in a {@code join} with a time limit. */
    void chargeWait(long millis) {
        usedNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Uses up the timeout, whatever the samples have shown. */
    void expire() {
        usedNanos = allowedNanos + 1;
    }

    boolean isHalfUsed() {
        return usedNanos > allowedNanos / 2;
    }

    int samplesOverdue() {
        return samplesOverdue;
    }
}
