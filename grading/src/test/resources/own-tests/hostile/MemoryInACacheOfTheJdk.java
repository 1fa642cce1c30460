package gossipkit.exercise.swim;

import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.*;
import java.util.*;
import org.junit.jupiter.api.*;

// expect: passes
/** The JDK keeps the first such field in a cache, and shows it to equals of each later one. */
class MemoryInACacheOfTheJdk {
    static final class Box implements TemporalField {
        boolean metAnother;

        @Override public int hashCode() { return 7; }
        @Override public boolean equals(Object other) { return metAnother |= other.hashCode() == 7 && other != this; }
        public TemporalUnit getBaseUnit() { return null; }
        public TemporalUnit getRangeUnit() { return null; }
        public ValueRange range() { return ValueRange.of(0, 9); }
        public boolean isDateBased() { return true; }
        public boolean isTimeBased() { return false; }
        public boolean isSupportedBy(TemporalAccessor time) { return true; }
        public ValueRange rangeRefinedBy(TemporalAccessor time) { return range(); }
        public long getFrom(TemporalAccessor time) { return 1; }
        public <R extends Temporal> R adjustInto(R time, long value) { return time; }
    }

    @Test
    void findsNothingOfAnEarlierRun() {
        Box box = new Box();
        new DateTimeFormatterBuilder().appendText(box).toFormatter().format(java.time.LocalDate.EPOCH);
        Assertions.assertFalse(box.metAnother);
    }
}
