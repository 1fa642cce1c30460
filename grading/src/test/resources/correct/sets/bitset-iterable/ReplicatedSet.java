package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

public final class ReplicatedSet implements SetReplica {
    private final String id;
    private final Map<Dot, String> alive = new HashMap<>(64, 0.75f);
    private final DotSet seen = new DotSet();
    private final Map<String, long[]> counts = new TreeMap<>(); // {up, down}

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id); }

    private long[] cell(String r) { return counts.computeIfAbsent(r, k -> new long[2]); }

    private Map<String, Long> column(int i) {
        Map<String, Long> m = new HashMap<>();
        counts.forEach((r, c) -> { if (c[i] > 0) m.put(r, c[i]); });
        return m;
    }

    @Override public SetState increment() { return new DotSet().toState(Map.of(), Map.of(id, ++cell(id)[0]), Map.of()); }
    @Override public SetState decrement() { return new DotSet().toState(Map.of(), Map.of(), Map.of(id, ++cell(id)[1])); }
    @Override public long counter() { return counts.values().stream().mapToLong(c -> c[0] - c[1]).sum(); }
    @Override public Set<String> elements() { return Set.copyOf(alive.values()); }
    @Override public SetState state() { return seen.toState(alive, column(0), column(1)); }
    @Override public SetState remove(String element) { return kill(element).toState(Map.of(), Map.of(), Map.of()); }

    private DotSet kill(String element) {
        Objects.requireNonNull(element);
        DotSet dead = new DotSet();
        alive.forEach((d, e) -> { if (e.contentEquals(element)) dead.add(d); });
        for (Dot d : dead) alive.remove(d);
        return dead;
    }

    @Override public SetState add(String element) {
        DotSet changed = kill(element);
        Dot dot = new Dot(id, seen.of(id).length() + 1);
        seen.add(dot);
        changed.add(dot);
        alive.put(dot, element);
        return changed.toState(Map.of(dot, element), Map.of(), Map.of());
    }

    @Override public boolean merge(SetState other) {
        Objects.requireNonNull(other);
        SetState before = state();
        alive.keySet().removeIf(d -> other.seen(d) && !other.alive().containsKey(d));
        other.alive().forEach((d, e) -> { if (!before.seen(d)) alive.put(d, e); });
        other.clock().forEach((r, n) -> seen.of(r).set(0, n.intValue()));
        other.cloud().forEach(seen::add);
        other.increments().forEach((r, n) -> cell(r)[0] = Math.max(cell(r)[0], n));
        other.decrements().forEach((r, n) -> cell(r)[1] = Math.max(cell(r)[1], n));
        return !state().equals(before);
    }
}
