package gossipkit.tests.quorum.history;

import gossipkit.tests.quorum.model.Certificates;
import java.time.Duration;
import java.time.Instant;

/** The times to which a "quorum" history sets a clock, in order. Replay tokens hold their names or ordinals. */
public enum Moment {
    /** The last nanosecond of a {@link Credential#SHORT} certificate. */
    BEFORE_SHORT_EXPIRY(Instant.EPOCH.plusNanos(10_500_500_499L)),
    /** Not a whole millisecond, which exposes a subject that rounds times. */
    SHORT_EXPIRY(BEFORE_SHORT_EXPIRY.instant.plusNanos(1)),
    AFTER_SHORT_EXPIRY(SHORT_EXPIRY.instant.plusNanos(1)),
    ONE_MINUTE(Instant.EPOCH.plusSeconds(60)),
    /** More milliseconds than an int holds, and the usual certificates are still good. */
    FOUR_WEEKS(Instant.EPOCH.plus(Duration.ofDays(28))),
    USUAL_EXPIRY(Certificates.USUAL_EXPIRY),
    /** More nanoseconds than a long holds. */
    CENTURIES(Instant.parse("2400-01-01T00:00:00Z"));

    private final Instant instant;

    Moment(Instant instant) {
        this.instant = instant;
    }

    /** Whether shrinking may replace the other moment with this one: the other is later, or needs nanoseconds. */
    boolean isSimplerThan(Moment other) {
        return other.compareTo(ONE_MINUTE) < 0 || compareTo(other) < 0;
    }

    Instant instant() {
        return instant;
    }
}
