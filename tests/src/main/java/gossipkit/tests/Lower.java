package gossipkit.tests;

import java.util.ArrayList;
import java.util.List;

/** The numbers that a {@link Simplifiable} step offers in the place of a count. */
public final class Lower {

    private Lower() {}

    /**
     * The least one, and then numbers ever nearer to the given one. So a minimiser finds the limit at which a class
     * begins to fail in few tries.
     */
    public static List<Integer> than(int number, int least) {
        List<Integer> lower = new ArrayList<>();
        for (int distance = number - least; distance > 0; distance /= 2) {
            lower.add(number - distance);
        }
        return lower;
    }
}
