package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;
import java.time.Duration;
import java.util.Optional;

/** The steps that one call of a submission may take, and the calls that one case of a test or one try may make. */
public record CallLimits(long steps, long calls, Optional<Grading> grading) {

    /**
     * What only the grade of a submission needs. For a mutant, the first stop is the whole answer.
     *
     * @param task tests with the same value share what is known about endless loops
     * @param stepsOfFreeHeap after so many steps, a call is stopped if its data is about to fill the heap
     * @param cpuMillis the CPU time after which the grader would end the process
     * @param rows how many rows earn points of their own, or 0 if all must pass
     * @param timed whether a timeout covers the test or a part of it. No other test can use up its limits
     * @param timeoutMillis the timeout of the whole test method, or 0
     * @param untimedSteps the limit of a call that no timeout covers
     * @param slowdown how many times slower than plain Java this process may be
     */
    public record Grading(
            String task,
            long stepsOfFreeHeap,
            long cpuMillis,
            int rows,
            boolean timed,
            long timeoutMillis,
            long untimedSteps,
            int slowdown) {}

    /** Limits for a run that awards no points. */
    public CallLimits(long steps, long calls) {
        this(steps, calls, Optional.empty());
    }

    /** The CPU time of one turn, in a process that allows at least so much. */
    public Duration computing(Duration least) {
        return Duration.ofMillis(
                Math.max(least.toMillis(), grading.map(Grading::cpuMillis).orElse(0L)));
    }

    /** Whether the test has a timeout that applies. */
    public boolean isTimed() {
        return grading.filter(Grading::timed).isPresent();
    }

    /** How many rows earn points of their own, or 0 if all must pass. */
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
                grading.map(old -> new Grading(
                        old.task,
                        Math.min(old.stepsOfFreeHeap, Limits.STEPS_OF_CALL),
                        old.cpuMillis,
                        old.rows,
                        old.timed,
                        old.timeoutMillis,
                        old.untimedSteps,
                        old.slowdown)));
    }

    /** A multiple of the usual limits. */
    public static CallLimits times(long factor) {
        return new CallLimits(Limits.STEPS_OF_CALL * factor, Limits.CALLS_OF_CHECK * factor);
    }
}
