package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * How the graded submissions did at one item.
 *
 * @param item which item
 * @param graded how many submissions
 * @param tenths ten times the points that they earned together
 * @param full how many earned all points
 * @param zero how many earned none
 */
public record ItemStanding(Item item, int graded, long tenths, int full, int zero) {

    /** The items of the exercise, or of the bonus, the hardest first. Only those who tried the bonus have its items. */
    static List<ItemStanding> of(List<Entry> graded, boolean bonus) {
        return graded.stream()
                .flatMap(entry -> entry.items().keySet().stream())
                .filter(item -> item.bonus() == bonus)
                .distinct()
                .map(item -> of(item, graded))
                .sorted(Comparator.comparingDouble(ItemStanding::success).thenComparing(ItemStanding::item))
                .toList();
    }

    private static ItemStanding of(Item item, List<Entry> graded) {
        List<Points> points = graded.stream()
                .filter(entry -> entry.items().containsKey(item))
                .map(entry -> entry.items().get(item))
                .toList();
        return new ItemStanding(
                item,
                points.size(),
                points.stream().mapToLong(Points::tenths).sum(),
                Collections.frequency(points, Points.of(item.points())),
                Collections.frequency(points, Points.ZERO));
    }

    private double success() {
        return tenths / item.points().doubleValue();
    }

    /** The mean of their points, to two decimals. */
    public BigDecimal mean() {
        return Spread.mean(tenths, graded);
    }

    /** What they could have earned together, ten times. */
    public long tenthsMax() {
        return (long) Points.of(item.points()).tenths() * graded;
    }
}
