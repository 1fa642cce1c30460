package gossipkit.sim;

import java.time.Duration;

/**
 * The range of message delays in the simulated network.
 *
 * @param span the number of possible delays in whole milliseconds, starting at {@code minMillis}
 */
record Latency(long minMillis, long span) {

    static Latency between(Duration min, Duration max) {
        return new Latency(Millis.roundedUp(min), Millis.roundedUp(max) - Millis.roundedUp(min) + 1);
    }

    /** Maps a random number to a delay, as {@code nextLong(bound)} does. Unused numbers need no division. */
    long millis(long random) {
        return minMillis + (Long.bitCount(span) == 1 ? random & span - 1 : (random >>> 1) % span);
    }
}
