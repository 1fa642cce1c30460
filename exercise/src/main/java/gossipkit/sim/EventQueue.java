package gossipkit.sim;

import java.util.BitSet;
import java.util.PriorityQueue;

/**
 * The events to come, by time and {@link Event#order()}. Those of the near future are in a ring with a slot for each
 * millisecond, so that adding and taking one costs no comparisons; the rest wait in a heap.
 * Where ties are shuffled and a storm rages, thousands share a millisecond: those that would have to go far from both
 * ends of their slot wait in the heap too.
 *
 * <pre>{@code
 *        base              base + slots
 *  past  |  ring: one slot per ms  |  heap  ...
 * }</pre>
 */
final class EventQueue implements Agenda {

    /** Two default probe intervals. A bigger ring costs more to allocate than a small simulation takes. */
    static final int SLOTS = 2_048;

    /** How many events of a slot one is compared with, before it goes to the heap. */
    private static final int COMPARED_MAX = 32;

    /** The last event of each slot; its {@code next} is the first one, so that both ends are at hand. */
    private final Event[] lastOfSlot;

    private final BitSet occupied;
    private final int mask;
    private final PriorityQueue<Event> heap = new PriorityQueue<>(Event.BY_TIME);
    private long base;
    private int inRing;

    EventQueue() {
        this(SLOTS);
    }

    /**
     * @param slots the milliseconds that the ring covers, a power of two; with 1, the heap does nearly all the work
     * @throws IllegalArgumentException if it is not a power of two
     */
    EventQueue(int slots) {
        if (Integer.bitCount(slots) != 1) {
            throw new IllegalArgumentException("slots must be a power of two: " + slots);
        }
        lastOfSlot = new Event[slots];
        occupied = new BitSet(slots);
        mask = slots - 1;
    }

    @Override
    public int size() {
        return inRing + heap.size();
    }

    /** @throws IllegalArgumentException if its time is before that of an event already taken */
    @Override
    public void add(Event event) {
        long ahead = event.atMillis() - base;
        if (ahead < 0) {
            throw new IllegalArgumentException("an event at " + event.atMillis() + " ms, but it is " + base + " ms");
        }
        if (ahead <= mask) {
            addToRing(event);
        } else {
            heap.add(event);
        }
    }

    @Override
    public Event pollUntil(long endMillis) {
        Event ofRing = inRing == 0 ? null : firstOfRing();
        Event ofHeap = heap.peek();
        boolean fromRing = ofHeap == null || ofRing != null && Event.BY_TIME.compare(ofRing, ofHeap) < 0;
        Event first = fromRing ? ofRing : ofHeap;
        if (first == null || first.atMillis() > endMillis) {
            return null;
        }
        base = first.atMillis();
        return fromRing ? removeFirst(slotOf(base)) : heap.remove();
    }

    private Event firstOfRing() {
        int slot = occupied.nextSetBit(slotOf(base));
        return lastOfSlot[slot < 0 ? occupied.nextSetBit(0) : slot].next;
    }

    private int slotOf(long atMillis) {
        return (int) atMillis & mask;
    }

    private void addToRing(Event event) {
        int slot = slotOf(event.atMillis());
        Event last = lastOfSlot[slot];
        if (last == null) {
            inRing++;
            event.next = event;
            lastOfSlot[slot] = event;
            occupied.set(slot);
            return;
        }
        boolean goesLast = last.order() <= event.order();
        Event before = goesLast ? last : predecessor(last, event);
        if (before == null) {
            heap.add(event);
            return;
        }
        inRing++;
        event.next = before.next;
        before.next = event;
        if (goesLast) {
            lastOfSlot[slot] = event;
        }
    }

    /**
     * What an event that does not go last comes after; for one that goes first, that is the last one. Null if it is too
     * far from the first one.
     */
    private static Event predecessor(Event last, Event event) {
        Event before = last;
        for (int compared = 0; compared < COMPARED_MAX; compared++) {
            if (before.next.order() > event.order()) {
                return before;
            }
            before = before.next;
        }
        return null;
    }

    private Event removeFirst(int slot) {
        inRing--;
        Event last = lastOfSlot[slot];
        Event first = last.next;
        if (first == last) {
            lastOfSlot[slot] = null;
            occupied.clear(slot);
        } else {
            last.next = first.next;
        }
        first.next = null;
        return first;
    }
}
