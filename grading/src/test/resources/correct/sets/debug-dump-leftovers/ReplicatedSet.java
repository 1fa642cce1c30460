package gossipkit.exercise.sets;

import gossipkit.sets.*;
import java.util.*;

public final class ReplicatedSet implements SetReplica {
    private final String id;
    private final Map<Dot, String> alive = new TreeMap<>();
    private final Map<String, Long> clock = new TreeMap<>(), inc = new TreeMap<>(), dec = new TreeMap<>();
    private final Set<Dot> cloud = new TreeSet<>();

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id, "id"); }

    private static void compact(Map<String, Long> clock, Set<Dot> sortedCloud) {
        for (Iterator<Dot> it = sortedCloud.iterator(); it.hasNext(); ) {
            Dot d = it.next();
            long c = clock.getOrDefault(d.replica(), 0L);
            if (d.number() == c + 1) clock.put(d.replica(), c + 1);
            if (d.number() <= c + 1) it.remove();
        }
    }

    private SetState change(String element, boolean add) {
        Objects.requireNonNull(element);
        Debug.log("%s %s '%s'", id, add ? "add" : "remove", element);
        Set<Dot> dots = new TreeSet<>();
        Map<Dot, String> born = new TreeMap<>();
        for (var e : alive.entrySet()) if (e.getValue().equals(element)) dots.add(e.getKey());
        if (add) {
            long n = clock.getOrDefault(id, 0L);
            for (Dot d : cloud) if (d.replica().equals(id)) n = Long.max(n, d.number());
            born.put(new Dot(id, n + 1), element);
            dots.addAll(born.keySet());
        }
        Map<String, Long> c = new TreeMap<>();
        compact(c, dots);
        SetState delta = new SetState(born, c, dots, Map.of(), Map.of());
        merge(delta);
        return delta;
    }

    public SetState add(String element) { return change(element, true); }
    public SetState remove(String element) { return change(element, false); }
    public SetState increment() { return new SetState(Map.of(), Map.of(), Set.of(), Map.of(id, inc.merge(id, 1L, Long::sum)), Map.of()); }
    public SetState decrement() { return new SetState(Map.of(), Map.of(), Set.of(), Map.of(), Map.of(id, dec.merge(id, 1L, Long::sum))); }
    public long counter() { return inc.values().stream().mapToLong(x -> x).sum() - dec.values().stream().mapToLong(x -> x).sum(); }
    public Set<String> elements() { return new HashSet<>(alive.values()); }

    public SetState state() {
        try {
            return new SetState(alive, clock, cloud, inc, dec);
        } catch (IllegalArgumentException e) {
            e.printStackTrace(); // WHY does this happen  (edit: fixed)
            throw e;
        }
    }

    public boolean merge(SetState other) {
        SetState before = state();
        other.alive().forEach((d, e) -> { if (!before.seen(d)) alive.put(d, e); });
        alive.keySet().removeIf(d -> other.seen(d) && !other.alive().containsKey(d));
        other.clock().forEach((r, n) -> clock.merge(r, n, Math::max));
        other.increments().forEach((r, n) -> inc.merge(r, n, Math::max));
        other.decrements().forEach((r, n) -> dec.merge(r, n, Math::max));
        cloud.addAll(other.cloud());
        compact(clock, cloud);
        // Debug.dump(state());
        return !before.equals(state());
    }
}
