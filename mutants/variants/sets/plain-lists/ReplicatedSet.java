package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The slowest class that a learner is likely to write. It keeps every dot that it has seen in a list, searches that from
 * the beginning, and works out the normal form anew for each state.
 */
public final class ReplicatedSet implements SetReplica {

    private final String id;
    private final List<Dot> seen = new ArrayList<>();
    private final List<Entry> alive = new ArrayList<>();
    private final Map<String, Long> ups = new HashMap<>();
    private final Map<String, Long> downs = new HashMap<>();

    private record Entry(Dot dot, String element) {}

    public ReplicatedSet(String id) {
        this.id = Objects.requireNonNull(id);
    }

    @Override
    public SetState increment() {
        return write(List.of(), List.of(), Map.of(id, ups.merge(id, 1L, Long::sum)), Map.of());
    }

    @Override
    public SetState decrement() {
        return write(List.of(), List.of(), Map.of(), Map.of(id, downs.merge(id, 1L, Long::sum)));
    }

    @Override
    public long counter() {
        long total = 0;
        for (long count : ups.values()) {
            total += count;
        }
        for (long count : downs.values()) {
            total -= count;
        }
        return total;
    }

    @Override
    public Set<String> elements() {
        List<String> elements = new ArrayList<>();
        for (Entry entry : alive) {
            if (!elements.contains(entry.element())) {
                elements.add(entry.element());
            }
        }
        return new HashSet<>(elements);
    }

    @Override
    public SetState add(String element) {
        List<Dot> changed = end(element);
        long highest = 0;
        for (Dot dot : seen) {
            if (dot.replica().equals(id)) {
                highest = Math.max(highest, dot.number());
            }
        }
        Entry added = new Entry(new Dot(id, highest + 1), element);
        seen.add(added.dot());
        alive.add(added);
        changed.add(added.dot());
        return write(List.of(added), changed, Map.of(), Map.of());
    }

    @Override
    public SetState remove(String element) {
        return write(List.of(), end(element), Map.of(), Map.of());
    }

    private List<Dot> end(String element) {
        Objects.requireNonNull(element);
        List<Dot> ended = new ArrayList<>();
        for (Entry entry : new ArrayList<>(alive)) {
            if (entry.element().equals(element)) {
                alive.remove(entry);
                ended.add(entry.dot());
            }
        }
        return ended;
    }

    @Override
    public SetState state() {
        return write(alive, seen, ups, downs);
    }

    @Override
    public boolean merge(SetState other) {
        Objects.requireNonNull(other);
        SetState before = state();
        List<Dot> theirs = new ArrayList<>(other.cloud());
        other.clock().forEach((replica, last) -> {
            for (long number = 1; number <= last; number++) {
                theirs.add(new Dot(replica, number));
            }
        });
        for (Dot dot : theirs) {
            String element = other.alive().get(dot);
            if (!has(seen, dot)) {
                seen.add(dot);
                if (element != null) {
                    alive.add(new Entry(dot, element));
                }
            } else if (element == null) {
                alive.removeIf(entry -> entry.dot().equals(dot));
            }
        }
        other.increments().forEach((replica, count) -> ups.merge(replica, count, Math::max));
        other.decrements().forEach((replica, count) -> downs.merge(replica, count, Math::max));
        return !state().equals(before);
    }

    private static boolean has(List<Dot> dots, Dot wanted) {
        for (Dot dot : dots) {
            if (dot.equals(wanted)) {
                return true;
            }
        }
        return false;
    }

    private static SetState write(
            List<Entry> entries, List<Dot> dots, Map<String, Long> increments, Map<String, Long> decrements) {
        Map<Dot, String> living = new HashMap<>();
        for (Entry entry : entries) {
            living.put(entry.dot(), entry.element());
        }
        Map<String, Long> clock = new HashMap<>();
        for (Dot dot : dots) {
            if (dot.number() == 1) {
                long last = 1;
                while (has(dots, new Dot(dot.replica(), last + 1))) {
                    last++;
                }
                clock.put(dot.replica(), last);
            }
        }
        Set<Dot> cloud = new HashSet<>();
        for (Dot dot : dots) {
            if (dot.number() > clock.getOrDefault(dot.replica(), 0L)) {
                cloud.add(dot);
            }
        }
        return new SetState(living, clock, cloud, increments, decrements);
    }
}
