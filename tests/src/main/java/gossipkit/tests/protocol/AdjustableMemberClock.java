package gossipkit.tests.protocol;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A member's clock in a check. It follows virtual time, can be set forward, and stops at {@link Instant#MAX}. */
final class AdjustableMemberClock implements InstantSource {

    private final InstantSource virtualTime;
    private Duration ahead = Duration.ZERO;

    AdjustableMemberClock(InstantSource virtualTime) {
        this.virtualTime = virtualTime;
    }

    @Override
    public Instant instant() {
        Instant now = virtualTime.instant();
        if (ahead.isZero()) {
            return now;
        }
        return ahead.compareTo(between(now, Instant.MAX)) < 0 ? now.plus(ahead) : Instant.MAX;
    }

    /** Sets the clock forward, and returns a note for the diagram. An earlier time is an illegal argument. */
    String set(Instant time) {
        if (time.isBefore(instant())) {
            throw new IllegalArgumentException("a clock cannot go back from " + instant() + " to " + time);
        }
        ahead = between(virtualTime.instant(), time);
        return "its clock shows " + time;
    }

    /** {@link Duration#between} throws and catches an exception for each span of more than 292 years. */
    private static Duration between(Instant first, Instant last) {
        return Duration.ofSeconds(last.getEpochSecond() - first.getEpochSecond(), last.getNano() - first.getNano());
    }
}
