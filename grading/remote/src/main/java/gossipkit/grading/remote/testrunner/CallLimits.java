package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;

/** The steps that one call of a submission may take, and the calls that one case of a test or one try may make. */
public record CallLimits(long steps, long calls) {
    /** A multiple of the usual limits. */
    public static CallLimits times(long factor) {
        return new CallLimits(Limits.STEPS_OF_CALL * factor, Limits.CALLS_OF_CHECK * factor);
    }
}
