package gossipkit.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * The events of a run, oldest first. It keeps only the newest ones, up to its capacity, so even a long run does not
 * fill the memory.
 */
public final class Trace {

    /** Enough for every run that a report shows, and small enough to record every run. */
    public static final int DEFAULT_CAPACITY = 20_000;

    private static final int INITIAL_LENGTH = 256;

    private final String header;
    private final int capacity;
    /** Each a {@link TraceEvent}, or what becomes one only when somebody reads it: most are never read. */
    private Object[] ring;

    /** When it happened; of a message that was sent, the complement. */
    private long[] times;

    private int next;

    private long count;

    private long endMillis;
    private Consumer<TraceEvent> follower;
    private boolean followed;

    /** @param header the seed and the settings of the run, in one line */
    public Trace(String header) {
        this(header, DEFAULT_CAPACITY);
    }

    /**
     * @param header the seed and the settings of the run, in one line
     * @param capacity how many events are kept
     * @throws IllegalArgumentException if {@code capacity} is not positive
     */
    public Trace(String header, int capacity) {
        if (capacity <= 0) {
            throw new IllegalArgumentException("capacity must be positive: " + capacity);
        }
        this.header = header;
        this.capacity = capacity;
        this.ring = new Object[Math.min(capacity, INITIAL_LENGTH)];
        this.times = new long[ring.length];
    }

    /** Adds what happened now. */
    public void add(TraceEvent event) {
        append(event, event.atMillis());
    }

    /** Adds that a member handles an event now. */
    void addCall(MemberEvent event, long nowMillis) {
        append(event, nowMillis);
    }

    /** Adds that a message is sent now. */
    void addSent(Arrival message, long nowMillis) {
        append(message, ~nowMillis);
    }

    /**
     * From now on, also passes each event to this consumer when it happens. So the consumer gets all events, even if
     * the trace no longer keeps them.
     *
     * @throws IllegalStateException if there is already a consumer
     */
    public void follow(Consumer<TraceEvent> newFollower) {
        if (followed) {
            throw new IllegalStateException("the trace is followed already");
        }
        followed = true;
        observe(newFollower);
    }

    /** As {@link #follow}, but for any number of consumers. */
    public void observe(Consumer<TraceEvent> observer) {
        follower = follower == null ? observer : follower.andThen(observer);
    }

    /** An event continues an earlier one: consumers get it as it is, and the trace keeps one event for both. */
    void merge(TraceEvent earlier, TraceEvent event, TraceEvent both) {
        if (follower != null) {
            follower.accept(event);
        }
        Arrays.asList(ring).replaceAll(kept -> kept == earlier ? both : kept);
    }

    private void append(Object event, long time) {
        if (follower != null) {
            follower.accept(told(event, time));
        }
        int place = next == ring.length ? makeRoom() : next;
        ring[place] = event;
        times[place] = time;
        next = place + 1;
        count++;
    }

    /** Where the next event goes when the end of the ring is reached. */
    private int makeRoom() {
        if (next == capacity) {
            return 0;
        }
        int length = (int) Math.min(capacity, 2L * next);
        ring = Arrays.copyOf(ring, length);
        times = Arrays.copyOf(times, length);
        return next;
    }

    /** Records that the run has lasted until then, even if nothing has happened since the last event. */
    public void lasts(long untilMillis) {
        endMillis = untilMillis;
    }

    /** The end of the run, as recorded by {@link #lasts}; 0 if it was not recorded. */
    public long endMillis() {
        return endMillis;
    }

    /** The seed and the settings of the run, in one line. */
    public String header() {
        return header;
    }

    /** The newest events, oldest first. */
    public List<TraceEvent> events() {
        int size = (int) Math.min(count, capacity);
        List<TraceEvent> events = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            int place = (next + i) % size;
            events.add(told(ring[place], times[place]));
        }
        return events;
    }

    private static TraceEvent told(Object event, long time) {
        if (event instanceof TraceEvent known) {
            return known;
        }
        return time < 0 ? ((Arrival) event).sentAt(~time) : ((MemberEvent) event).handledAt(time);
    }

    /** How many older events are no longer kept. */
    public long dropped() {
        return Math.max(0, count - capacity);
    }

    /** How many events were added, including those that are no longer kept. */
    public long count() {
        return count;
    }
}
