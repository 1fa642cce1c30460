package gossipkit.grading.endtoend.oracle;

/** Chooses the runs with more members and more news than the limits of a protocol, which random sizes may miss. */
final class LargeRuns {

    private LargeRuns() {}

    /** One seed in four, beginning with one of the two that the quick tests use. */
    static boolean include(long seed) {
        return seed % 4 == 2;
    }
}
