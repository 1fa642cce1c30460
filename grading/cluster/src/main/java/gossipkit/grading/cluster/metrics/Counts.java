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
 * @param sites what passed between data centres, if there are any
 * @param outcome what the lab says of the end of the run, in sentences
 */
public record Counts(
        List<Round> rounds,
        List<Agreement> agreements,
        Spread spread,
        Traffic traffic,
        Optional<SwimCounts> swim,
        Optional<SiteCounts> sites,
        List<String> outcome) {

    /** Copies the lists. */
    public Counts {
        rounds = List.copyOf(rounds);
        agreements = List.copyOf(agreements);
        outcome = List.copyOf(outcome);
    }

    /** How the crashes of SWIM members were detected; empty for others, which do not watch each other. */
    public List<Detection> detections() {
        return swim.map(SwimCounts::detections).orElse(List.of());
    }
}
