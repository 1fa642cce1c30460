package gossipkit.sim;

import java.util.Comparator;

/** Something that happens at an instant of virtual time. */
abstract class Event {

    static final Comparator<Event> BY_TIME =
            Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::order);

    private long atMillis;
    private long order;

    /** Makes it happen. The clock already shows {@link #atMillis}.
     *
     * @param host is handed in: to reach it through the event would make all else wait for that memory
     */
    abstract void happen(Host host);

    /** When it happens, in virtual milliseconds since the start of the run. */
    final long atMillis() {
        return atMillis;
    }

    /** Its place among the events of the same millisecond: the smallest comes first. */
    final long order() {
        return order;
    }

    /** Sets when it happens; only while it is in no queue. */
    final void place(long newAtMillis, long newOrder) {
        this.atMillis = newAtMillis;
        this.order = newOrder;
    }
}
