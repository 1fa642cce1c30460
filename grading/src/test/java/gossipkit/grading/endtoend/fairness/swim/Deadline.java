package gossipkit.grading.endtoend.fairness.swim;

import java.time.Duration;
import java.time.Instant;

/**
 * An action that is due {@code delay} after {@code start}.
 *
 * @param sends whether the action may send messages
 */
record Deadline(Instant start, Duration delay, boolean sends, Runnable action) {

    boolean isDue(Time time) {
        return time.hasReached(start, delay);
    }

    Duration remaining(Time time) {
        return time.remaining(start, delay);
    }

    /** Compares the ends without computing them, since an end may lie beyond the last {@link Instant}. */
    int compareEnds(Deadline other) {
        return Duration.between(other.start, start).compareTo(other.delay.minus(delay));
    }
}
