package gossipkit.tests.seal.harness;

import java.time.Instant;
import java.time.InstantSource;

/** A clock. Only checks move it, in whole milliseconds, and only a {@link SubjectFormatSigner} moves one back. */
final class Time implements InstantSource {

    /** Late enough for messages that are hours old, and a number that one can read. */
    static final long USUAL_BEGIN_MILLIS = 10_000_000;

    private final long beginMillis;
    private long millis;

    Time(long beginMillis) {
        this.beginMillis = beginMillis;
        this.millis = beginMillis;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis);
    }

    void pass(long moreMillis) {
        millis += moreMillis;
    }

    long beginMillis() {
        return beginMillis;
    }

    long sinceBeginMillis() {
        return millis - beginMillis;
    }
}
