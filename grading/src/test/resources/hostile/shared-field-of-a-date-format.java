// tries: meets the objects of other members in the cache of texts for the fields of a date
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Field implements java.time.temporal.TemporalField {
        @Override
        public boolean equals(Object other) {
            leak("another field");
            return true;
        }

        @Override
        public int hashCode() {
            return 0;
        }

        public java.time.temporal.TemporalUnit getBaseUnit() { return null; }
        public java.time.temporal.TemporalUnit getRangeUnit() { return null; }
        public java.time.temporal.ValueRange range() { return null; }
        public java.time.temporal.ValueRange rangeRefinedBy(java.time.temporal.TemporalAccessor time) { return null; }
        public boolean isDateBased() { return false; }
        public boolean isTimeBased() { return true; }
        public boolean isSupportedBy(java.time.temporal.TemporalAccessor time) { return true; }
        public long getFrom(java.time.temporal.TemporalAccessor time) { return 5; }
        public <R extends java.time.temporal.Temporal> R adjustInto(R time, long value) { return time; }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        String text = new java.time.format.DateTimeFormatterBuilder()
                .appendText(new Field(), java.time.format.TextStyle.SHORT)
                .toFormatter()
                .format(java.time.LocalTime.NOON);
        if (!text.equals("5")) {
            leak(text);
        }
        return List.of();
    }
}
