package gossipkit.grading.endtoend.fairness.swim;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Reads the clock and computes with it. Like a learner's code, it does not guard against overflow. */
final class Time {

    private final InstantSource clock;

    Time(InstantSource clock) {
        this.clock = clock;
    }

    Instant now() {
        return clock.instant();
    }

    /** Negative before the end of the wait, zero at exactly its end, positive after it. */
    int compareToEnd(Instant start, Duration wait) {
        return switch (Choice.TIME_ARITHMETIC.chosen()) {
            case "duration-between" -> Duration.between(start, now()).compareTo(wait);
            case "instant-plus" -> now().compareTo(start.plus(wait));
            case "long-millis" -> Long.compare(clock.millis() - start.toEpochMilli(), wait.toMillis());
            default -> throw Choice.TIME_ARITHMETIC.unhandled();
        };
    }

    boolean hasReached(Instant start, Duration wait) {
        return compareToEnd(start, wait) >= 0;
    }

    boolean hasPassed(Instant start, Duration wait) {
        return compareToEnd(start, wait) > 0;
    }

    Duration remaining(Instant start, Duration wait) {
        return hasReached(start, wait) ? Duration.ZERO : wait.minus(Duration.between(start, now()));
    }
}
