package gossipkit.grading.core.imported;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.util.Collection;

/** Computes the {@code limitFactor} that an import writes into lab.yaml. It multiplies the step and call limits. */
public final class LimitFactor {

    /** The limits of a lab are at least this multiple of what its reference needs. */
    public static final int HEADROOM = 10;

    private LimitFactor() {}

    /** The smallest factor that leaves the headroom, given the reference's usage in each check. */
    public static int neededFor(Collection<Usage> checks) {
        double share = (double) checks.stream().mapToLong(Usage::steps).sum() / Limits.STEPS_OF_TASK;
        for (Usage used : checks) {
            share = Math.max(share, (double) used.stepsOfCallMax() / Limits.STEPS_OF_CALL);
            share = Math.max(share, (double) used.callsOfCaseMax() / Limits.CALLS_OF_CHECK);
        }
        return (int) Math.max(1, Math.ceil(share * HEADROOM));
    }
}
