package gossipkit.sim;

import java.time.Instant;
import java.time.InstantSource;

/** The time of a run: it starts at the epoch, and only the {@link Timeline} moves it. */
final class VirtualClock implements InstantSource {

    private long nowMillis;
    private long askedAtMillis;
    private Instant now = Instant.EPOCH;

    @Override
    public Instant instant() {
        // Protocols ask often and time moves seldom: one object for each millisecond that somebody asks in.
        if (askedAtMillis != nowMillis) {
            askedAtMillis = nowMillis;
            now = Instant.ofEpochMilli(nowMillis);
        }
        return now;
    }

    @Override
    public long millis() {
        return nowMillis;
    }

    void advanceTo(long newMillis) {
        nowMillis = newMillis;
    }
}
