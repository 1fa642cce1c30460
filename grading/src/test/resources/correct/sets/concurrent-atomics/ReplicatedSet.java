package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Collectors;

public final class ReplicatedSet implements SetReplica {
    private final Object mutex = new Object();
    private final String id;
    private final Map<Dot, String> alive = new ConcurrentHashMap<>();
    private final NavigableSet<Dot> seen = new ConcurrentSkipListSet<>();
    private final Map<String, AtomicLong> ups = new ConcurrentHashMap<>(), downs = new ConcurrentHashMap<>();
    private final AtomicLong highest = new AtomicLong();
    private final LongAdder merges = new LongAdder();
    private volatile SetState cached;

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id); }

    private static AtomicLong cell(Map<String, AtomicLong> m, String r) { return m.computeIfAbsent(r, k -> new AtomicLong()); }

    private static Map<String, Long> plain(Map<String, AtomicLong> m) {
        return m.entrySet().stream().collect(Collectors.toConcurrentMap(Map.Entry::getKey, e -> e.getValue().get()));
    }

    private static SetState pack(Map<Dot, String> alive, Collection<Dot> dots, Map<String, Long> up, Map<String, Long> down) {
        Map<String, Long> clock = new HashMap<>();
        Set<Dot> cloud = ConcurrentHashMap.newKeySet();
        for (Dot d : new TreeSet<>(dots)) {
            if (d.number() == clock.getOrDefault(d.replica(), 0L) + 1) clock.put(d.replica(), d.number()); else cloud.add(d);
        }
        return new SetState(alive, clock, cloud, up, down);
    }

    private SetState commit(SetState delta) { merge(delta); return delta; }

    private List<Dot> dotsOf(String element) {
        Objects.requireNonNull(element);
        List<Dot> dots = new CopyOnWriteArrayList<>();
        alive.forEach((d, e) -> { if (e.equals(element)) dots.add(d); });
        return dots;
    }

    @Override public SetState increment() {
        synchronized (mutex) { return commit(pack(Map.of(), List.of(), Map.of(id, plain(ups).getOrDefault(id, 0L) + 1), Map.of())); }
    }

    @Override public SetState decrement() {
        synchronized (mutex) { return commit(pack(Map.of(), List.of(), Map.of(), Map.of(id, plain(downs).getOrDefault(id, 0L) + 1))); }
    }

    @Override public long counter() {
        synchronized (mutex) {
            return ups.values().stream().mapToLong(AtomicLong::get).sum() - downs.values().stream().mapToLong(Number::longValue).sum();
        }
    }

    @Override public Set<String> elements() { return Collections.synchronizedSet(new TreeSet<>(alive.values())); }

    @Override public SetState add(String element) {
        synchronized (mutex) {
            List<Dot> dots = dotsOf(element);
            Dot dot = new Dot(id, highest.incrementAndGet());
            dots.add(dot);
            return commit(pack(Map.of(dot, element), dots, Map.of(), Map.of()));
        }
    }

    @Override public SetState remove(String element) {
        synchronized (mutex) { return commit(pack(Map.of(), dotsOf(element), Map.of(), Map.of())); }
    }

    @Override public SetState state() {
        synchronized (mutex) {
            if (cached == null) cached = pack(alive, seen, plain(ups), plain(downs));
            return cached;
        }
    }

    @Override public boolean merge(SetState other) {
        Objects.requireNonNull(other);
        synchronized (mutex) {
            AtomicBoolean changed = new AtomicBoolean(alive.keySet().removeIf(d -> other.seen(d) && !other.alive().containsKey(d)));
            Consumer<Dot> see = d -> {
                if (!seen.add(d)) return;
                changed.set(true);
                if (d.replica().equals(id)) highest.accumulateAndGet(d.number(), Math::max);
                Optional.ofNullable(other.alive().get(d)).ifPresent(e -> alive.put(d, e));
            };
            other.cloud().forEach(see);
            other.clock().forEach((r, n) -> { for (long i = 1; i <= n; i++) see.accept(new Dot(r, i)); });
            other.increments().forEach((r, n) -> changed.compareAndSet(false, cell(ups, r).getAndAccumulate(n, Math::max) < n));
            other.decrements().forEach((r, n) -> changed.compareAndSet(false, cell(downs, r).getAndAccumulate(n, Math::max) < n));
            merges.increment();
            if (changed.get()) cached = null;
            return changed.get();
        }
    }
}
