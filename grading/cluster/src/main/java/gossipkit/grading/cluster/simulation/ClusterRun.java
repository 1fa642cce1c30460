package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.metrics.Counts;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.metrics.SwimCounts;
import gossipkit.grading.core.result.Failure;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One run of a cluster, when it is over.
 *
 * @param subject whose members they were, as reports write it
 * @param scenario what it was ruled by
 * @param members who took part, in the order of their numbers
 * @param counts what was counted
 * @param endMillis how long it lasted: less than the scenario says if a member failed it
 * @param failure why it ended early
 * @param curves the value of each curve of the lab's picture after each round, by its title, if they were counted
 */
public record ClusterRun(
        String subject,
        Scenario scenario,
        List<String> members,
        Counts counts,
        long endMillis,
        Optional<Failure> failure,
        Map<String, List<Integer>> curves) {

    /** Copies the list. */
    public ClusterRun {
        members = List.copyOf(members);
    }

    /** Why it ended early, and when, as people read it. */
    public Optional<String> failureText() {
        String time = BigDecimal.valueOf(endMillis, 3) + " s";
        return failure.map(why -> "the run ended early, at " + time + ": " + why.found());
    }

    /**
     * This, if it is complete.
     *
     * @param which tells it from others, besides its seed
     * @throws EndedEarly if a member failed it
     */
    public ClusterRun complete(String which) {
        failureText().ifPresent(text -> {
            throw new EndedEarly(which + ", seed " + scenario.settings().seed() + ": " + text);
        });
        return this;
    }

    /** How many rounds it took until so many percent of the members knew the last news; infinite if they never did. */
    public double roundsTo(int percent) {
        OptionalLong millis = counts.spread().millisTo(percent);
        double round = scenario.round().toMillis();
        return millis.isPresent() ? millis.getAsLong() / round : Double.POSITIVE_INFINITY;
    }

    /** The share of the members that knew the news in the end, in percent. In SWIM, that is who has come and gone. */
    public double percentInformed() {
        Round last = counts.rounds().get(counts.rounds().size() - 1);
        int informed = counts.swim().map(SwimCounts::informed).orElse(last.informed());
        return last.up() == 0 ? 0 : 100.0 * informed / last.up();
    }
}
