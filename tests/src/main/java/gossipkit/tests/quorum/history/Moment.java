package gossipkit.tests.quorum.history;

import gossipkit.tests.quorum.model.Certificates;
import java.time.Duration;
import java.time.Instant;

/** The instants to which a clock goes, in their order. Replay tokens hold their names or their places. */
public enum Moment {
    /** The last nanosecond of a {@link Credential#SHORT} certificate. */
    BEFORE_SHORT_EXPIRY(Instant.EPOCH.plusNanos(10_500_500_499L)),
    /** Not a whole millisecond, so that rounding shows. */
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

    /** A moment that is not exact to the nanosecond is tamer than one that is, and else the earlier one is. */
    boolean isTamerThan(Moment other) {
        return other.compareTo(ONE_MINUTE) < 0 || compareTo(other) < 0;
    }

    Instant instant() {
        return instant;
    }
}
