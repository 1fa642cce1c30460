package gossipkit.sim;

import java.time.Duration;

/**
 * How long messages take.
 *
 * @param span how many different times there are, from {@code minMillis} on
 */
record Latency(long minMillis, long span) {

    static Latency between(Duration min, Duration max) {
        return new Latency(Millis.roundedUp(min), Millis.roundedUp(max) - Millis.roundedUp(min) + 1);
    }

    /**
     * What {@code nextLong(bound)} makes of a random draw. Most messages have no copy, and need no division for one.
     */
    long millis(long draw) {
        return minMillis + (Long.bitCount(span) == 1 ? draw & span - 1 : (draw >>> 1) % span);
    }
}
