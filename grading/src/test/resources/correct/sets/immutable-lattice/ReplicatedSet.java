package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public final class ReplicatedSet implements SetReplica {
    private final String id;
    private SetState now = SetState.empty();

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id); }

    private SetState emit(SetState delta) { merge(delta); return delta; }
    private Map<String, Long> next(Function<SetState, Map<String, Long>> side) {
        return side.andThen(m -> Map.ofEntries(Map.entry(id, m.getOrDefault(id, 0L) + 1))).apply(now);
    }

    private Stream<Dot> dotsOf(String element) {
        Predicate<String> same = Predicate.isEqual(Objects.requireNonNull(element));
        return now.alive().entrySet().stream().mapMulti((e, out) -> { if (same.test(e.getValue())) out.accept(e.getKey()); });
    }

    public SetState increment() { return emit(Lattice.normal(Map.of(), Stream.empty(), next(SetState::increments), Map.of())); }
    public SetState decrement() { return emit(Lattice.normal(Map.of(), Stream.empty(), Map.of(), next(SetState::decrements))); }
    public long counter() { return Lattice.TOTAL.apply(now.increments()) - Lattice.TOTAL.apply(now.decrements()); }
    public Set<String> elements() { return now.alive().values().stream().collect(Collectors.toUnmodifiableSet()); }
    public SetState state() { return now; }
    public SetState remove(String element) { return emit(Lattice.normal(Map.of(), dotsOf(element), Map.of(), Map.of())); }

    public SetState add(String element) {
        var dot = Lattice.dots(now).filter(d -> id.equals(d.replica())).max(Comparator.naturalOrder())
                .map(d -> new Dot(id, d.number() + 1)).orElseGet(() -> new Dot(id, 1));
        return emit(Lattice.normal(Map.of(dot, element), Stream.concat(dotsOf(element), Stream.of(dot)), Map.of(), Map.of()));
    }

    public boolean merge(SetState other) {
        var before = now;
        now = Lattice.JOIN.apply(now, Objects.requireNonNull(other));
        return !now.equals(before);
    }
}
