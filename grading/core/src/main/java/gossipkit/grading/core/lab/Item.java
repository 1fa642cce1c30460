package gossipkit.grading.core.lab;

import gossipkit.tests.Checks;
import java.math.BigDecimal;
import java.util.Comparator;

/**
 * An item of the marking table: what one task is worth.
 *
 * @param id as it is written in reports and on the command line
 * @param bonus whether it is reported separately, and is about the second class
 * @param number its place in its part of the lab, from 1
 * @param category its column in the marking table
 * @param points what it is worth, with at most one decimal
 */
public record Item(String id, boolean bonus, int number, String category, BigDecimal points)
        implements Comparable<Item> {

    /** Stands in for an item in the checks of guarantees. It is in no marking table. */
    public static final Item GUARANTEES =
            new Item(Checks.GUARANTEES, false, Integer.MAX_VALUE, "Guarantee", BigDecimal.ZERO);

    private static final Comparator<Item> IN_ORDER =
            Comparator.comparing(Item::bonus).thenComparingInt(Item::number);

    public Item {
        points = TaskPoints.plain(points);
    }

    /** Whether it is worth anything. */
    public boolean hasPoints() {
        return points.signum() > 0;
    }

    /** The task in the instructions: {@code 1} to {@code 10}, {@code B1} to {@code B4}. */
    public String task() {
        return (bonus ? "B" : "") + number;
    }

    /** In the order of the instructions, those of the bonus last. */
    @Override
    public int compareTo(Item other) {
        return IN_ORDER.compare(this, other);
    }
}
