package gossipkit.exercise.rumour;

import java.util.HashMap;
import java.util.Map;

class Bag<T> {
    private final Map<T, Long> counts = new HashMap<>();

    void add(T t) { counts.merge(t, 1L, Long::sum); }
    void forget(T t) { counts.remove(t); }
    long count(T t) { return counts.getOrDefault(t, 0L); }
}
