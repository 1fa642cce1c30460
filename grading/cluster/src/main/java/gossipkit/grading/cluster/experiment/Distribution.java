package gossipkit.grading.cluster.experiment;

import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * One figure over many seeds. Median and ends of the range are figures that were measured, never something in between
 * (nearest rank), so that they come out alike on any machine. A run that never got there counts as later than all that
 * did: where half of the runs never get there, so does the median.
 *
 * @param runs how many seeds
 * @param never on how many of them there is no figure, since what was waited for never happened
 * @param low 5 % of the runs are at or below it; empty if it is never
 * @param median half of the runs are at or below it; empty if it is never
 * @param high 95 % of the runs are at or below it; empty if it is never
 */
public record Distribution(int runs, int never, OptionalDouble low, OptionalDouble median, OptionalDouble high) {

    private static final int PERCENT_MAX = 100;

    /**
     * What these figures come to.
     *
     * @param figures one for each seed, infinite for never
     * @throws IllegalArgumentException if there are none
     */
    public static Distribution of(DoubleStream figures) {
        double[] sorted = figures.sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalArgumentException("no figures");
        }
        int never = (int) DoubleStream.of(sorted).filter(Double::isInfinite).count();
        return new Distribution(sorted.length, never, ranked(sorted, 5), ranked(sorted, 50), ranked(sorted, 95));
    }

    private static OptionalDouble ranked(double[] sorted, int percent) {
        double figure = sorted[(sorted.length * percent + PERCENT_MAX - 1) / PERCENT_MAX - 1];
        return Double.isInfinite(figure) ? OptionalDouble.empty() : OptionalDouble.of(figure);
    }
}
