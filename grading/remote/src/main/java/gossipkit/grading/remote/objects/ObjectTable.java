package gossipkit.grading.remote.objects;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The objects that have crossed, by number: whatever comes back is the same object again. It also notices when a copy
 * has changed, so that both sides see one array or list. That costs time, so it watches a copy only for a while.
 */
final class ObjectTable {

    /** The oldest copies are forgotten when all of them have more parts than this. */
    private static final int PARTS_KEPT = 100_000;

    private static final int WATCHED_MAX = 128;

    /** A copy is watched for at least so many calls after it last crossed, and then until so many parts were compared. */
    private static final int WATCHED_CALLS_MIN = 4;

    private static final int PARTS_COMPARED_MAX = 20_000;
    private static final int BYTES_OF_PART = 32;

    private final int sign;
    private final Map<Object, Entry> byObject = new IdentityHashMap<>();
    private final Map<Integer, Entry> byNumber = new HashMap<>();
    private final Set<Entry> copies = new LinkedHashSet<>();
    private final Set<Entry> watched = new LinkedHashSet<>();
    private final List<Entry> handles = new ArrayList<>();
    private int numbered;
    private int mark;
    private long parts;
    private long calls;

    /** An object that both sides know. */
    static final class Entry {
        final int number;
        final Object object;

        /** Null for a handle. */
        final Shape shape;

        /** Whether it only stands for an object on the other side. */
        final boolean remote;

        Object[] fixed = Shape.NO_PARTS;
        private Object[] state = Shape.NO_PARTS;
        private int weight;
        private long crossedAt;

        private Entry(int number, Object object, Shape shape, boolean remote) {
            this.number = number;
            this.object = object;
            this.shape = shape;
            this.remote = remote;
        }

        /** Whether those parts differ from the ones that last crossed. No {@code equals} of a test or subject runs. */
        boolean differsFrom(Object[] now) {
            if (now.length != state.length) {
                return true;
            }
            for (int i = 0; i < now.length; i++) {
                if (now[i] != state[i] && !(Leaves.isLeaf(now[i]) && now[i].equals(state[i]))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** @param sign of the numbers that this side gives out */
    ObjectTable(int sign) {
        this.sign = sign;
    }

    int nextNumber() {
        return sign * ++numbered;
    }

    Entry find(Object object) {
        return byObject.get(object);
    }

    Entry numbered(int number) {
        return byNumber.get(number);
    }

    Entry add(int number, Object object, Shape shape, boolean remote) {
        Entry entry = new Entry(number, object, shape, remote);
        byObject.put(object, entry);
        byNumber.put(number, entry);
        (shape == null ? handles : copies).add(entry);
        return entry;
    }

    boolean isOfTests() {
        return sign > 0;
    }

    /** A copy is about to get a new state, and must not be sent meanwhile. */
    void unwatch(Entry entry) {
        watched.remove(entry);
    }

    /** A copy has crossed with that state. */
    void crossed(Entry entry, Object[] state) {
        entry.state = state;
        int weight = 1 + weightOf(entry.fixed) + weightOf(state);
        parts += weight - entry.weight;
        entry.weight = weight;
        touch(entry);
    }

    void touch(Entry entry) {
        entry.crossedAt = calls;
        copies.remove(entry);
        copies.add(entry);
        if (entry.shape.isMutable()) {
            watched.remove(entry);
            watched.add(entry);
        }
    }

    private static int weightOf(Object[] parts) {
        return parts.length == 1 && parts[0] instanceof ByteBuffer bytes
                ? bytes.capacity() / BYTES_OF_PART
                : parts.length;
    }

    /** The watched copies that have changed since they last crossed. */
    List<Object> changed() {
        List<Object> changed = new ArrayList<>();
        for (Entry entry : List.copyOf(watched)) {
            if (entry.differsFrom(entry.shape.state().apply(entry.object))) {
                changed.add(entry.object);
            }
        }
        return changed;
    }

    /** A call of the test has ended. What crossed in it is still watched. */
    void endCall() {
        for (Iterator<Entry> oldest = watched.iterator(); oldest.hasNext(); ) {
            Entry entry = oldest.next();
            long age = calls - entry.crossedAt;
            if (age > WATCHED_CALLS_MIN && (watched.size() > WATCHED_MAX || age * entry.weight > PARTS_COMPARED_MAX)) {
                oldest.remove();
            }
        }
        while (parts > PARTS_KEPT && calls - copies.iterator().next().crossedAt > WATCHED_CALLS_MIN) {
            forget(copies.iterator().next());
        }
        calls++;
    }

    void mark() {
        mark = handles.size();
    }

    /** Forgets the handles that came after the mark. */
    void release() {
        List<Entry> later = handles.subList(mark, handles.size());
        later.forEach(this::forget);
        later.clear();
    }

    private void forget(Entry entry) {
        byObject.remove(entry.object, entry);
        byNumber.remove(entry.number);
        copies.remove(entry);
        watched.remove(entry);
        parts -= entry.weight;
    }
}
