package gossipkit.grading.compat;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gossipkit.grading.cluster.experiment.ComparedRow;
import gossipkit.grading.cluster.experiment.ComparedText;
import gossipkit.grading.cluster.experiment.Comparison.Series;
import gossipkit.grading.cluster.experiment.Distribution;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.ScenarioKey;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.swim.GossipConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** The deprecated {@code simulate --compare} without a value: runs every {@link LegacyStrategy} at three loss rates. */
public final class StrategyComparison {

    public static final String NOTICE = "--compare without a value is deprecated: use --compare KEY=VALUE,..., as in "
            + KitCommand.of("simulate", "rumour", "--compare", "pull-every=1,3,1000000");

    private static final List<Integer> LOSS_PERCENT = List.of(0, 5, 20);
    private static final double PERCENT = 100;

    private final List<Said> userSettings;
    private final Scenario swim;
    private final int seeds;

    /** @param userSettings the settings for all runs; the repeatable ones, such as faults, are dropped */
    public StrategyComparison(List<Said> userSettings, int seeds) {
        this.userSettings =
                userSettings.stream().filter(one -> !one.key().isRepeatable()).toList();
        this.swim = LegacyStrategy.SWIM.scenario(this.userSettings);
        this.seeds = seeds;
    }

    /** {@code compared} is the value of {@code --compare}, and {@code stacked} whether {@code --stack} is given. */
    public static boolean isAskedFor(Optional<String> compared, Lab lab, boolean stacked) {
        return compared.filter(String::isEmpty).isPresent() && lab.id().equals(Labs.FLAGSHIP) && !stacked;
    }

    public int runs() {
        return LegacyStrategy.values().length * LOSS_PERCENT.size() * seeds;
    }

    /**
     * Runs all strategies on the same seeds, and returns what to print.
     *
     * @param subjects make the members of both labs
     * @param done receives the number of finished runs after each run
     */
    public String run(List<LoadedSubject> subjects, boolean json, IntConsumer done) {
        Series series = new Series(subjects, swim.settings().members(), seeds, done);
        List<ComparedRow> all = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        for (LegacyStrategy strategy : LegacyStrategy.values()) {
            List<Coverage> coverage = new ArrayList<>();
            for (int loss : LOSS_PERCENT) {
                Said lossSetting = new Said(ScenarioKey.LOSS, loss + "%", "--compare");
                Scenario scenario = strategy.scenario(Stream.concat(userSettings.stream(), Stream.of(lossSetting))
                        .toList());
                List<ClusterRun> runs = series.run(strategy.label(), scenario, runner -> runner.run(now -> {}));
                String value = strategy.label() + (loss == 0 ? "" : ", " + loss + " % loss");
                ComparedRow figures = ComparedRow.of(value, runs, List.of());
                all.add(figures);
                coverage.add(new Coverage(loss, figures.completeRuns(), figures.percentInformed()));
                if (loss == 0) {
                    // The row shares the list coverage, which the later loss rates still add to.
                    rows.add(row(strategy, figures, runs, coverage));
                }
            }
        }
        return json ? json(rows) : ComparedText.of("strategy", all);
    }

    private String json(List<Row> rows) {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("schema", 1)
                .put("members", swim.settings().members())
                .put("fanout", ((GossipConfig) swim.config()).fanout())
                .put("periodMillis", swim.round().toMillis())
                .put("firstSeed", swim.settings().seed())
                .put("seeds", seeds)
                .put("rounds", swim.length().dividedBy(swim.round()));
        return JsonText.of(document.putPOJO("rows", rows));
    }

    /** A strategy in JSON. All figures but its coverage are those of the runs without loss. */
    private record Row(
            String strategy,
            @JsonUnwrapped ComparedRow figures,
            Distribution copies,
            Distribution redundancy,
            List<Coverage> coverage) {}

    private record Coverage(int lossPercent, int completeRuns, Distribution percent) {}

    private static Row row(
            LegacyStrategy strategy, ComparedRow figures, List<ClusterRun> runs, List<Coverage> coverage) {
        Distribution copies = Distribution.of(runs.stream().mapToDouble(run -> copies(strategy, run)));
        Distribution redundancy = Distribution.of(runs.stream().mapToDouble(run -> redundancy(strategy, run)));
        return new Row(strategy.label(), figures, copies, redundancy, coverage);
    }

    /** The messages that carried the rumour. Infinity means no figure: SWIM spreads no single rumour. */
    private static double copies(LegacyStrategy strategy, ClusterRun run) {
        return strategy == LegacyStrategy.SWIM
                ? Double.POSITIVE_INFINITY
                : run.counts().traffic().count("Push");
    }

    /** The copies that told nobody anything new, per member. */
    private static double redundancy(LegacyStrategy strategy, ClusterRun run) {
        int members = run.members().size();
        double newlyInformed = Math.max(0, members * run.percentInformed() / PERCENT - 1);
        return (copies(strategy, run) - newlyInformed) / members;
    }
}
