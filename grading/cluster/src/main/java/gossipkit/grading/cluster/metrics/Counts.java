package gossipkit.grading.cluster.metrics;

import java.util.List;
import java.util.Optional;

/**
 * All that was counted in a run.
 *
 * @param rounds one after the other
 * @param agreements after each thing that happened
 * @param spread of the last news
 * @param swim what only SWIM members do
 */
public record Counts(
        List<Round> rounds, List<Agreement> agreements, Spread spread, Traffic traffic, Optional<SwimCounts> swim) {

    /** Copies the lists. */
    public Counts {
        rounds = List.copyOf(rounds);
        agreements = List.copyOf(agreements);
    }

    /** How the crashes of SWIM members were detected; empty for others, which do not watch each other. */
    public List<Detection> detections() {
        return swim.map(SwimCounts::detections).orElse(List.of());
    }
}
