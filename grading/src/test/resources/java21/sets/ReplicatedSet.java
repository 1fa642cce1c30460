package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An add-wins set with a counter. A dot that is not in {@code dots} is unseen. */
public final class ReplicatedSet implements SetReplica {

    private sealed interface Stage {}

    private record Alive(String element) implements Stage {}

    private record Dead() implements Stage {}

    private final String id;
    private final NavigableMap<Dot, Stage> dots = new TreeMap<>();
    private final Map<String, Long> increments = new TreeMap<>();
    private final Map<String, Long> decrements = new TreeMap<>();

    public ReplicatedSet(String id) {
        this.id = Objects.requireNonNull(id, "id");
    }

    @Override
    public SetState increment() {
        return encode(new TreeMap<>(), Map.of(id, increments.merge(id, 1L, Long::sum)), Map.of());
    }

    @Override
    public SetState decrement() {
        return encode(new TreeMap<>(), Map.of(), Map.of(id, decrements.merge(id, 1L, Long::sum)));
    }

    @Override
    public long counter() {
        return total(increments) - total(decrements);
    }

    @Override
    public Set<String> elements() {
        return dots.values().stream()
                .<String>mapMulti((stage, found) -> {
                    if (stage instanceof Alive(var element)) {
                        found.accept(element);
                    }
                })
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public SetState add(String element) {
        var changes = deathsOf(element);
        changes.put(nextDot(), new Alive(element));
        return apply(changes);
    }

    @Override
    public SetState remove(String element) {
        return apply(deathsOf(element));
    }

    @Override
    public SetState state() {
        return encode(dots, increments, decrements);
    }

    @Override
    public boolean merge(SetState other) {
        Objects.requireNonNull(other, "other");
        boolean changed = raise(increments, other.increments());
        changed |= raise(decrements, other.decrements());
        for (var dot : seenBy(other)) {
            Stage theirs = other.alive().get(dot) instanceof String element ? new Alive(element) : new Dead();
            if (isLater(theirs, dots.get(dot))) {
                dots.put(dot, theirs);
                changed = true;
            }
        }
        return changed;
    }

    private static boolean isLater(Stage theirs, Stage ours) {
        return switch (ours) {
            case null -> true;
            case Alive alive -> theirs instanceof Dead;
            case Dead() -> false;
        };
    }

    private Dot nextDot() {
        return switch (dots.floorKey(new Dot(id, Long.MAX_VALUE))) {
            case Dot(var replica, var number) when replica.equals(id) -> new Dot(id, number + 1);
            case null, default -> new Dot(id, 1);
        };
    }

    private SequencedMap<Dot, Stage> deathsOf(String element) {
        Objects.requireNonNull(element, "element");
        var deaths = new TreeMap<Dot, Stage>();
        dots.forEach((dot, stage) -> {
            if (stage instanceof Alive(var held) && held.equals(element)) {
                deaths.put(dot, new Dead());
            }
        });
        return deaths;
    }

    private SetState apply(SequencedMap<Dot, Stage> changes) {
        dots.putAll(changes);
        return encode(changes, Map.of(), Map.of());
    }

    /** Writes the normal form (N1). The dots must be in ascending order. */
    private static SetState encode(SequencedMap<Dot, Stage> stages, Map<String, Long> up, Map<String, Long> down) {
        var alive = new TreeMap<Dot, String>();
        var clock = new HashMap<String, Long>();
        var cloud = new TreeSet<Dot>();
        for (var entry : stages.sequencedEntrySet()) {
            var dot = entry.getKey();
            if (entry.getValue() instanceof Alive(var element)) {
                alive.put(dot, element);
            }
            if (dot.number() == clock.getOrDefault(dot.replica(), 0L) + 1) {
                clock.put(dot.replica(), dot.number());
            } else {
                cloud.add(dot);
            }
        }
        return new SetState(alive, clock, cloud, up, down);
    }

    private static List<Dot> seenBy(SetState state) {
        var inClock = state.clock().entrySet().stream()
                .flatMap(top -> LongStream.rangeClosed(1, top.getValue()).mapToObj(n -> new Dot(top.getKey(), n)));
        return Stream.concat(inClock, state.cloud().stream()).toList();
    }

    private static boolean raise(Map<String, Long> ours, Map<String, Long> theirs) {
        long before = total(ours);
        theirs.forEach((replica, count) -> ours.merge(replica, count, Math::max));
        return total(ours) > before;
    }

    private static long total(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
