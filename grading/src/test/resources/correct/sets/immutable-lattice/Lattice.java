package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetState;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

interface Lattice {
    Function<Map<String, Long>, Long> TOTAL = m -> m.values().stream().collect(Collectors.summingLong(x -> x));

    BinaryOperator<SetState> JOIN = (a, b) -> normal(
            Stream.of(a, b).flatMap(s -> s.alive().entrySet().stream())
                    .filter(e -> Stream.of(a, b).noneMatch(s -> s.seen(e.getKey()) && !s.alive().containsKey(e.getKey())))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (x, y) -> x)),
            Stream.concat(dots(a), dots(b)), max(a.increments(), b.increments()), max(a.decrements(), b.decrements()));

    @SafeVarargs
    private static Map<String, Long> max(Map<String, Long>... maps) {
        return Stream.of(maps).flatMap(m -> m.entrySet().stream()).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
    }

    static Stream<Dot> dots(SetState s) {
        return Stream.concat(s.cloud().stream(),
                s.clock().entrySet().stream().flatMap(e -> LongStream.rangeClosed(1, e.getValue()).mapToObj(n -> new Dot(e.getKey(), n))));
    }

    static SetState normal(Map<Dot, String> alive, Stream<Dot> seen, Map<String, Long> up, Map<String, Long> down) {
        Set<Dot> all = seen.collect(Collectors.toSet());
        Map<String, Long> clock = all.stream().filter(d -> d.number() == 1)
                .flatMap(first -> Stream.iterate(first, d -> new Dot(d.replica(), d.number() + 1)).takeWhile(all::contains))
                .collect(Collectors.groupingBy(Dot::replica, Collectors.counting()));
        var parts = all.stream().collect(Collectors.partitioningBy(d -> d.number() > clock.getOrDefault(d.replica(), 0L), Collectors.toSet()));
        return new SetState(alive, clock, parts.get(Boolean.TRUE), up, down);
    }
}
