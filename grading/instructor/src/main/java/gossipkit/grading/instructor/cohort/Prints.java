package gossipkit.grading.instructor.cohort;

import java.util.Set;
import java.util.stream.LongStream;

/** The fingerprints of one submission's own code. */
public final class Prints {

    private static final int PERCENT = 100;

    /** So many are not found in other code by chance: some hundred lines. */
    private static final int LONG_MIN = 150;

    private static final int COPY_PERCENT_MIN = 90;

    private final long[] sorted;
    private final long tokens;

    /** @param tokens a hash of all tokens, which is the same for a copy with other names */
    Prints(LongStream hashes, long tokens) {
        this.tokens = tokens;
        sorted = hashes.sorted().distinct().toArray();
    }

    /** How many there are: about one for every six tokens. */
    public int count() {
        return sorted.length;
    }

    /**
     * How alike two are, in percent, rounded down. Of two long ones, that is what they share of the shorter one: added
     * or missing files hide no copy.
     */
    public int percentAlike(Prints other) {
        int shorter = Math.min(sorted.length, other.sorted.length);
        return shorter >= LONG_MIN ? shared(other, 0) * PERCENT / shorter : percentOfBoth(other);
    }

    /** Twice what they share, in percent of what both have, rounded down. Without any prints nothing is alike. */
    public int percentOfBoth(Prints other) {
        int all = sorted.length + other.sorted.length;
        return all == 0 ? 0 : 2 * shared(other, 0) * PERCENT / all;
    }

    LongStream stream() {
        return LongStream.of(sorted);
    }

    Prints without(Set<Long> ignored) {
        return new Prints(stream().filter(print -> !ignored.contains(print)), tokens);
    }

    /** False only if they are less alike than that, by either measure. Tells so early, since most pairs are far from it. */
    boolean mayReach(int percent, Prints other) {
        int needed = Math.min(sorted.length, other.sorted.length) * percent / PERCENT;
        return shared(other, needed) >= needed;
    }

    /** Whether both have the same tokens, or are long and hardly differ. */
    boolean isCopyOf(Prints other) {
        return tokens == other.tokens
                || count() >= LONG_MIN && mayReach(COPY_PERCENT_MIN, other) && percentOfBoth(other) >= COPY_PERCENT_MIN;
    }

    /** Counts the prints that both have, but gives up once they cannot be as many as {@code needed}. */
    private int shared(Prints other, int needed) {
        int shared = 0;
        int here = 0;
        int there = 0;
        while (Math.min(sorted.length - here, other.sorted.length - there) >= Math.max(1, needed - shared)) {
            int order = Long.compare(sorted[here], other.sorted[there]);
            shared += order == 0 ? 1 : 0;
            here += order <= 0 ? 1 : 0;
            there += order >= 0 ? 1 : 0;
        }
        return shared;
    }
}
