package gossipkit.grading.cluster.output;

import java.util.List;

/** Figures of a run that belong together. A page shows each group as a table. */
public record StatisticGroup(String title, List<Statistic> statistics) {

    /** Whether theory has something to say of any of them. */
    public boolean hasTheory() {
        return statistics.stream().anyMatch(statistic -> statistic.expected().isPresent());
    }

    StatisticGroup withoutTheory() {
        return new StatisticGroup(
                title, statistics.stream().map(Statistic::withoutTheory).toList());
    }
}
