package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits of an imported test: the steps of one call into the submission, and the calls of one row or try.
 *
 * @param timeoutMillis the timeout of the whole test method, or 0. Without {@code grading}, it limits only sleep
 */
public record CallLimits(long steps, long calls, long timeoutMillis, Optional<Grading> grading) {

    /**
     * The further limits of a run that awards points. A mutant needs none, since the first stop kills it.
     *
     * @param task a key: tests with the same key share what is known about endless loops
     * @param stepsOfFreeHeap a call is stopped if its data is about to fill the heap, but only after this many steps
     * @param cpuMillis the CPU time after which the grader would end the process
     * @param sleepMillis how long the process may really sleep, which is not taken for a hang
     * @param rows how many rows earn points of their own, or 0 if all must pass
     * @param timed whether a timeout covers the test or a part of it; if so, other tests cannot use up its limits
     * @param untimedSteps the step limit of a call that no timeout covers
     * @param slowdown how many times slower than plain Java this process may be
     */
    public record Grading(
            String task,
            long stepsOfFreeHeap,
            long cpuMillis,
            long sleepMillis,
            int rows,
            boolean timed,
            long untimedSteps,
            int slowdown) {}

    public CallLimits(long steps, long calls) {
        this(steps, calls, 0, Optional.empty());
    }

    public CallLimits withTimeout(long millis) {
        return new CallLimits(steps, calls, millis, grading);
    }

    /** The CPU time limit of one test or row, but at least {@code least}. */
    public Duration computing(Duration least) {
        return Duration.ofMillis(
                Math.max(least.toMillis(), grading.map(Grading::cpuMillis).orElse(0L)));
    }

    public Duration sleep() {
        return Duration.ofMillis(grading.map(Grading::sleepMillis).orElse(0L));
    }

    public boolean isTimed() {
        return grading.filter(Grading::timed).isPresent();
    }

    public int rows() {
        return grading.map(Grading::rows).orElse(0);
    }

    boolean isByRow() {
        return rows() > 0;
    }

    /** These limits, but a long call is stopped before its data fills the heap. */
    public CallLimits guardingHeap() {
        return new CallLimits(
                steps,
                calls,
                timeoutMillis,
                grading.map(old -> new Grading(
                        old.task,
                        Math.min(old.stepsOfFreeHeap, Limits.STEPS_OF_CALL),
                        old.cpuMillis,
                        old.sleepMillis,
                        old.rows,
                        old.timed,
                        old.untimedSteps,
                        old.slowdown)));
    }

    /** The default limits, multiplied by {@code factor}. */
    public static CallLimits times(long factor) {
        return new CallLimits(Limits.STEPS_OF_CALL * factor, Limits.CALLS_OF_CHECK * factor);
    }
}
