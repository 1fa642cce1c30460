package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the stage of every dot for good, and works out everything else when it is asked: a delta is the difference
 * between what was known before a call and after it. Nothing is ever tidied up, and its equals, hashCode and
 * toString throw.
 */
public final class ReplicatedSet implements SetReplica {

    private final String name;
    private Known known = new Known(Map.of(), Map.of());

    /** All dots with their elements, or with nothing if they are dead; and counts, by "+" or "-" and the replica. */
    private record Known(Map<Dot, Optional<String>> dots, Map<String, Long> counts) {

        Known copy() {
            return new Known(new HashMap<>(dots), new HashMap<>(counts));
        }

        Known without(Known other) {
            Known rest = copy();
            rest.dots.entrySet().removeAll(other.dots.entrySet());
            rest.counts.entrySet().removeAll(other.counts.entrySet());
            return rest;
        }

        SetState toState() {
            Map<Dot, String> alive = new HashMap<>();
            dots.forEach((dot, element) -> element.ifPresent(text -> alive.put(dot, text)));
            Map<String, Long> clock = new HashMap<>();
            for (Dot dot : dots.keySet()) {
                long last = 0;
                while (dots.containsKey(new Dot(dot.replica(), last + 1))) {
                    last++;
                }
                if (last > 0) {
                    clock.put(dot.replica(), last);
                }
            }
            Set<Dot> cloud = new HashSet<>(dots.keySet());
            cloud.removeIf(dot -> dot.number() <= clock.getOrDefault(dot.replica(), 0L));
            return new SetState(alive, clock, cloud, counts("+"), counts("-"));
        }

        private Map<String, Long> counts(String sign) {
            Map<String, Long> some = new HashMap<>();
            counts.forEach((key, count) -> {
                if (key.startsWith(sign)) {
                    some.put(key.substring(1), count);
                }
            });
            return some;
        }
    }

    public ReplicatedSet(String name) {
        this.name = Objects.requireNonNull(name);
    }

    private SetState change(Known next) {
        SetState delta = next.without(known).toState();
        known = next;
        return delta;
    }

    @Override
    public SetState add(String element) {
        Known next = killed(element);
        long last = known.dots.keySet().stream()
                .filter(dot -> dot.replica().equals(name))
                .mapToLong(Dot::number)
                .max()
                .orElse(0);
        next.dots.put(new Dot(name, last + 1), Optional.of(element));
        return change(next);
    }

    @Override
    public SetState remove(String element) {
        return change(killed(element));
    }

    private Known killed(String element) {
        Optional<String> wanted = Optional.of(element);
        Known next = known.copy();
        next.dots.replaceAll((dot, its) -> its.equals(wanted) ? Optional.empty() : its);
        return next;
    }

    @Override
    public Set<String> elements() {
        Set<String> elements = new HashSet<>();
        known.dots.values().forEach(element -> element.ifPresent(elements::add));
        return elements;
    }

    @Override
    public SetState increment() {
        return count("+");
    }

    @Override
    public SetState decrement() {
        return count("-");
    }

    private SetState count(String sign) {
        Known next = known.copy();
        next.counts.merge(sign + name, 1L, Long::sum);
        return change(next);
    }

    @Override
    public long counter() {
        long total = 0;
        for (Map.Entry<String, Long> entry : known.counts.entrySet()) {
            total += entry.getKey().startsWith("+") ? entry.getValue() : -entry.getValue();
        }
        return total;
    }

    @Override
    public SetState state() {
        return known.toState();
    }

    @Override
    public boolean merge(SetState other) {
        Known next = known.copy();
        other.clock().forEach((replica, last) -> {
            for (long number = 1; number <= last; number++) {
                arrive(next, new Dot(replica, number), other);
            }
        });
        other.cloud().forEach(dot -> arrive(next, dot, other));
        other.increments().forEach((replica, count) -> next.counts.merge("+" + replica, count, Math::max));
        other.decrements().forEach((replica, count) -> next.counts.merge("-" + replica, count, Math::max));
        boolean news = !next.equals(known);
        known = next;
        return news;
    }

    private static void arrive(Known next, Dot dot, SetState other) {
        Optional<String> there = Optional.ofNullable(other.alive().get(dot));
        next.dots.merge(dot, there, (here, its) -> here.isPresent() ? its : here);
    }

    @Override
    public boolean equals(Object other) {
        throw new UnsupportedOperationException("nothing is asked of this method");
    }

    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("nothing is asked of this method");
    }

    @Override
    public String toString() {
        throw new UnsupportedOperationException("nothing is asked of this method");
    }
}
