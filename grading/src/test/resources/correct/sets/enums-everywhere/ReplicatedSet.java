package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

public final class ReplicatedSet implements SetReplica {
    enum Stage {
        UNSEEN, ALIVE, DEAD;
        boolean isAfter(Stage other) { return ordinal() > other.ordinal(); }
        @Override public String toString() { return name().toLowerCase(); }
    }

    enum Direction {
        UP(+1) { @Override Map<String, Long> of(SetState s) { return s.increments(); } },
        DOWN(-1) { @Override Map<String, Long> of(SetState s) { return s.decrements(); } };
        private final int sign;
        Direction(int sign) { this.sign = sign; }
        abstract Map<String, Long> of(SetState s);
    }

    private static final Set<Direction> BOTH = EnumSet.allOf(Direction.class);
    private final String id;
    private final TreeMap<Dot, Stage> stages = new TreeMap<>();
    private final Map<Dot, String> names = new TreeMap<>();
    private final EnumMap<Direction, Map<String, Long>> counts = new EnumMap<>(Direction.class);

    {
        for (Direction d : Direction.values()) counts.put(d, new TreeMap<>());
    }

    public ReplicatedSet(String id) { this.id = Objects.requireNonNull(id); }

    private SetState count(Direction d) {
        Map<String, Long> entry = Map.of(id, counts.get(d).merge(id, 1L, Long::sum));
        switch (d) {
            case UP: return new SetState(Map.of(), Map.of(), Set.of(), entry, Map.of());
            case DOWN: return new SetState(Map.of(), Map.of(), Set.of(), Map.of(), entry);
            default: throw new IllegalStateException("Unexpected value: " + d);
        }
    }

    private boolean advance(Dot dot, Stage to, String name) {
        if (!to.isAfter(stages.getOrDefault(dot, Stage.UNSEEN))) return false;
        stages.put(dot, to);
        if (to == Stage.ALIVE) names.put(dot, name); else names.remove(dot);
        return true;
    }

    private SetState describe(SortedSet<Dot> dots, Map<String, Long> up, Map<String, Long> down) {
        Map<String, Long> clock = new TreeMap<>();
        Map<Dot, String> alive = new TreeMap<>(names);
        alive.keySet().retainAll(dots);
        Set<Dot> cloud = new TreeSet<>();
        for (Dot d : dots) {
            if (clock.getOrDefault(d.replica(), 0L) == d.number() - 1) clock.put(d.replica(), d.number()); else cloud.add(d);
        }
        return new SetState(alive, clock, cloud, up, down);
    }

    private SortedSet<Dot> kill(String element) {
        Objects.requireNonNull(element);
        SortedSet<Dot> dots = names.keySet().stream().filter(d -> element.equals(names.get(d))).collect(Collectors.toCollection(TreeSet::new));
        dots.forEach(d -> advance(d, Stage.DEAD, null));
        return dots;
    }

    @Override public SetState increment() { return count(Direction.UP); }
    @Override public SetState decrement() { return count(Direction.DOWN); }
    @Override public long counter() { return BOTH.stream().mapToLong(d -> d.sign * counts.get(d).values().stream().reduce(0L, Long::sum)).sum(); }
    @Override public Set<String> elements() { return new TreeSet<>(names.values()); }
    @Override public SetState remove(String element) { return describe(kill(element), Map.of(), Map.of()); }
    @Override public SetState state() { return describe(stages.navigableKeySet(), counts.get(Direction.UP), counts.get(Direction.DOWN)); }

    @Override public SetState add(String element) {
        SortedSet<Dot> dots = kill(element);
        Dot last = stages.floorKey(new Dot(id, Long.MAX_VALUE));
        Dot dot = new Dot(id, last != null && last.replica().equals(id) ? last.number() + 1 : 1);
        advance(dot, Stage.ALIVE, element);
        dots.add(dot);
        return describe(dots, Map.of(), Map.of());
    }

    @Override public boolean merge(SetState other) {
        List<Dot> dots = new ArrayList<>(other.cloud());
        other.clock().forEach((r, n) -> LongStream.rangeClosed(1, n).forEach(i -> dots.add(new Dot(r, i))));
        boolean changed = false;
        for (Dot d : dots) changed |= advance(d, other.alive().containsKey(d) ? Stage.ALIVE : Stage.DEAD, other.alive().get(d));
        for (Direction d : BOTH) {
            for (var e : d.of(other).entrySet()) {
                if (e.getValue() > counts.get(d).getOrDefault(e.getKey(), 0L)) { counts.get(d).put(e.getKey(), e.getValue()); changed = true; }
            }
        }
        return changed;
    }
}
