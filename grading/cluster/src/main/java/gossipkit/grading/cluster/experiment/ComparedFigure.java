package gossipkit.grading.cluster.experiment;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import gossipkit.grading.cluster.output.Statistic;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/**
 * One figure of one subject and setting, on all seeds.
 *
 * @param id a machine-readable name, such as {@code false.deaths}
 * @param heading the title of its {@link CrashDrill}; empty if it is a figure of the scenario itself
 * @param bySeed infinite if the run ended first, and NaN if no crash counts for the stage that it measures
 * @param absence the word for NaN
 */
@JsonPropertyOrder({"id", "heading", "title", "measured"})
public record ComparedFigure(
        String id,
        String heading,
        String title,
        @JsonIgnore Spelling spelling,
        @JsonIgnore Better better,
        @JsonIgnore List<Double> bySeed,
        @JsonIgnore String absence) {

    /** Which values a protocol should aim at. */
    enum Better {
        LOWER,
        HIGHER,
        NEITHER
    }

    static ComparedFigure of(
            String id,
            String title,
            Spelling spelling,
            Better better,
            List<ClusterRun> runs,
            ToDoubleFunction<ClusterRun> figure) {
        return new ComparedFigure(
                id,
                "",
                title,
                spelling,
                better,
                runs.stream().map(figure::applyAsDouble).toList(),
                "");
    }

    /** Without the seeds on which it is skipped. */
    @JsonProperty
    public Distribution measured() {
        return skipped() == bySeed.size()
                ? new Distribution(0, 0, OptionalDouble.empty(), OptionalDouble.empty(), OptionalDouble.empty())
                : Distribution.of(
                        bySeed.stream().mapToDouble(Double::doubleValue).filter(one -> !Double.isNaN(one)));
    }

    private long skipped() {
        return bySeed.stream().filter(one -> one.isNaN()).count();
    }

    /** {@code 5.1 (4.0 to not yet)}. */
    String text() {
        if (skipped() == bySeed.size()) {
            return absence;
        }
        return spelling.range(measured(), Statistic.NOT_YET)
                + (skipped() == 0 ? "" : ", " + absence + " on " + skipped());
    }

    /** The value on that seed as it is printed, and so that lower is better. NaN if it cannot be ranked. */
    double rank(int seed) {
        double value = spelling.rounded(bySeed.get(seed));
        return switch (better) {
            case LOWER -> value;
            case HIGHER -> -value;
            case NEITHER -> Double.NaN;
        };
    }
}
