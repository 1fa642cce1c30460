package gossipkit.grading.core.diagram;

import java.util.List;

/**
 * Where a recorded run has failed. A diagram marks these calls. If none of them has a row, it marks the end of the run,
 * which is the moment at which the check has seen the failure.
 *
 * @param calls the {@linkplain RecordedCall#ordinal ordinals} of the calls that are at fault; empty if none is known
 */
public record FailedStep(List<Integer> calls) {

    public FailedStep {
        calls = List.copyOf(calls);
    }
}
