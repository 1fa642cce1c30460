package gossipkit.grading.core.lab;

import gossipkit.tests.Checks;
import java.util.Comparator;

/**
 * An item of the marking table: what one task is worth.
 *
 * @param id as it is written in reports and on the command line
 * @param bonus whether it is reported separately, and is about the second class
 * @param number its place in its part of the lab, from 1
 * @param category its column in the marking table
 * @param points what it is worth
 */
public record Item(String id, boolean bonus, int number, String category, int points) implements Comparable<Item> {

    /** Stands in for an item in the checks of guarantees. It is in no marking table. */
    public static final Item GUARANTEES = new Item(Checks.GUARANTEES, false, Integer.MAX_VALUE, "Guarantee", 0);

    private static final Comparator<Item> IN_ORDER =
            Comparator.comparing(Item::bonus).thenComparingInt(Item::number);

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
