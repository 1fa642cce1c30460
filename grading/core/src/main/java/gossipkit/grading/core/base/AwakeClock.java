package gossipkit.grading.core.base;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that leaves out the time in which this process was suspended, such as by Ctrl-Z or with its virtual
 * machine. Its owner reads it at short intervals, so a long gap between two readings is time in which nothing ran.
 */
public final class AwakeClock {

    private final LongSupplier nanoTime;
    private final long gapNanosMax;
    private long lastReading;
    private long awakeNanos;

    /** @param gapMax the longest gap between two readings that is counted in full */
    public AwakeClock(LongSupplier nanoTime, Duration gapMax) {
        this.nanoTime = nanoTime;
        this.gapNanosMax = gapMax.toNanos();
        this.lastReading = nanoTime.getAsLong();
    }

    /** Returns the time that has counted since the clock was made. Only one thread may read it. */
    public long nanos() {
        long reading = nanoTime.getAsLong();
        awakeNanos += Math.min(reading - lastReading, gapNanosMax);
        lastReading = reading;
        return awakeNanos;
    }
}
