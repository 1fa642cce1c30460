package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetState;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Bit i stands for number i + 1. */
final class DotSet implements Iterable<Dot> {
    private final SortedMap<String, BitSet> bits = new TreeMap<>();

    BitSet of(String replica) { return bits.computeIfAbsent(replica, r -> new BitSet()); }
    void add(Dot d) { of(d.replica()).set(Math.toIntExact(d.number() - 1)); }

    @Override public Iterator<Dot> iterator() {
        return bits.entrySet().stream().flatMap(e -> e.getValue().stream().mapToObj(i -> new Dot(e.getKey(), i + 1))).iterator();
    }

    SetState toState(Map<Dot, String> alive, Map<String, Long> up, Map<String, Long> down) {
        Map<String, Long> clock = new HashMap<>();
        bits.forEach((r, b) -> { if (b.get(0)) clock.put(r, (long) b.nextClearBit(0)); });
        Set<Dot> cloud = StreamSupport.stream(spliterator(), false)
                .filter(d -> d.number() > clock.getOrDefault(d.replica(), 0L)).collect(Collectors.toSet());
        return new SetState(alive, clock, cloud, up, down);
    }
}
