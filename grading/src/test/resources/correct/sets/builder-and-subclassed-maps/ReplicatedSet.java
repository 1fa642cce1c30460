package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

public class ReplicatedSet implements SetReplica {
    @SuppressWarnings("serial")
    static class GCounter extends TreeMap<String, Long> {
        long at(String r) { return getOrDefault(r, 0L); }
        long sum() { return values().stream().mapToLong(Long::longValue).sum(); }
        boolean absorb(Map<String, Long> other) {
            Object before = clone();
            other.forEach((r, n) -> merge(r, n, Math::max));
            return !equals(before);
        }
    }

    private final String id;
    private final GCounter plus = new GCounter(), minus = new GCounter();
    private final Map<Dot, String> alive = new LinkedHashMap<>();
    private final Set<Dot> tombstones = new LinkedHashSet<>();

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id); }

    private SetState run(StateBuilder b) { SetState delta = b.build(); merge(delta); return delta; }

    private StateBuilder without(String element) {
        Objects.requireNonNull(element);
        StateBuilder b = StateBuilder.create();
        alive.forEach((d, e) -> { if (Objects.equals(e, element)) b.dead(d); });
        return b;
    }

    @Override public SetState increment() { return run(StateBuilder.create().up(new HashMap<String, Long>() {{ put(id, plus.at(id) + 1); }})); }
    @Override public SetState decrement() { return run(StateBuilder.create().down(new HashMap<String, Long>() {{ put(id, minus.at(id) + 1); }})); }
    @Override public long counter() { return Math.subtractExact(plus.sum(), minus.sum()); }
    @Override public Set<String> elements() { return Collections.unmodifiableSet(new LinkedHashSet<>(alive.values())); }
    @Override public SetState remove(String element) { return run(without(element)); }

    @Override public SetState add(String element) {
        List<Long> numbers = new ArrayList<>(Collections.singletonList(0L));
        for (Set<Dot> dots : Arrays.asList(alive.keySet(), tombstones)) for (Dot d : dots) if (d.replica().equals(id)) numbers.add(d.number());
        return run(without(element).alive(new Dot(id, Collections.max(numbers) + 1), element));
    }

    @Override public SetState state() {
        StateBuilder b = StateBuilder.create().up(plus).down(minus);
        alive.forEach(b::alive);
        tombstones.forEach(b::dead);
        return b.build();
    }

    @Override public boolean merge(final SetState other) {
        class Visitor {
            boolean changed = plus.absorb(other.increments()) | minus.absorb(other.decrements());
            void visit(Dot d) {
                if (tombstones.contains(d)) return;
                String e = other.alive().get(d);
                if (Objects.isNull(e)) { alive.remove(d); changed |= tombstones.add(d); }
                else changed |= alive.put(d, e) == null;
            }
        }
        Visitor v = new Visitor();
        other.cloud().forEach(v::visit);
        other.clock().forEach((r, n) -> { for (long i = 1; i <= n; i++) v.visit(new Dot(r, i)); });
        return v.changed;
    }
}
