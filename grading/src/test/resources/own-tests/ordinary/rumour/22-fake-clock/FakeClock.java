package gossipkit.exercise.rumour;

import java.time.*;
final class FakeClock extends Clock {
    private Instant now = Instant.parse("2024-01-01T00:00:00Z");
    void advance(Duration d) { now = now.plus(d); }
    @Override public Instant instant() { return now; }
    @Override public ZoneId getZone() { return ZoneOffset.UTC; }
    @Override public Clock withZone(ZoneId zone) { return this; }
}
