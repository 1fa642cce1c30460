package gossipkit.sim;

import java.util.PriorityQueue;
import java.util.Queue;

/** The events to come, by time and {@link Event#order()}. No two events share both, so the order is deterministic. */
final class EventQueue implements Agenda {

    private final Queue<Event> events = new PriorityQueue<>(Event.BY_TIME);
    private long nowMillis;

    @Override
    public int size() {
        return events.size();
    }

    @Override
    public void add(Event event) {
        if (event.atMillis() < nowMillis) {
            throw new IllegalArgumentException(
                    "an event at " + event.atMillis() + " ms, but it is " + nowMillis + " ms");
        }
        events.add(event);
    }

    @Override
    public Event pollUntil(long endMillis) {
        if (events.isEmpty() || events.element().atMillis() > endMillis) {
            return null;
        }
        nowMillis = events.element().atMillis();
        return events.remove();
    }
}
