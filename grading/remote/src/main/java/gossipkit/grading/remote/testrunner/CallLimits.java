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
     * @param strictSteps the limit of a test that grades speed
     * @param cpuMillis the CPU time after which the grader would end the process
     * @param byRow whether the rows after a stopped one can earn points
     * @param timeoutMillis the timeout of the whole test method, or 0
     * @param untimedSteps the limit of a call that no timeout covers
     * @param slowdown how many times slower than plain Java this process may be
     */
    public record Grading(
            String task,
            long strictSteps,
            long cpuMillis,
            boolean byRow,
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

    boolean isByRow() {
        return grading.filter(Grading::byRow).isPresent();
    }
    /** A multiple of the usual limits. */
    public static CallLimits times(long factor) {
        return new CallLimits(Limits.STEPS_OF_CALL * factor, Limits.CALLS_OF_CHECK * factor);
    }
}
