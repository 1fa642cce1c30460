package gossipkit.grading.remote.host.jdk;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Wraps the sets and maps from JDK factories, so that a submission sees the repeatable order of {@link MemberJvm}. */
public final class RepeatableOrder {

    private static final String IMMUTABLE_CLASS_PREFIX = "java.util.ImmutableCollections$";
    private static final double LOAD_FACTOR = 0.75;

    private RepeatableOrder() {}

    /** Wraps the result of {@code Set.of} or {@code Set.copyOf}. */
    public static <E> Set<E> of(Set<E> set) {
        return set.size() < 2
                ? set
                : Collections.unmodifiableSet(new OrderedSet<>(set, RepeatableHashes::ofNullable, true));
    }

    /** Wraps the result of {@code Map.of}, {@code Map.ofEntries} or {@code Map.copyOf}. */
    public static <K, V> Map<K, V> of(Map<K, V> map) {
        return map.size() < 2
                ? map
                : Collections.unmodifiableMap(
                        new OrderedMap<>(map, new OrderedSet<>(map.keySet(), RepeatableHashes::ofNullable, true)));
    }

    /** Wraps a collector that makes a set or a map. */
    public static <T> Collector<T, ?, Object> of(Collector<T, ?, Object> collector) {
        return Collectors.collectingAndThen(collector, RepeatableOrder::withRepeatableOrder);
    }

    /** Replaces the result of {@code HashMap.newHashMap(size)}, but not that of a submission's method of this name. */
    public static <K, V> HashMap<K, V> sized(int size, HashMap<K, V> map) {
        boolean ofJdk = map != null && map.getClass() == HashMap.class && map.isEmpty();
        return ofJdk ? new OrderedHashMap<>((int) Math.ceil(size / LOAD_FACTOR)) : map;
    }

    /** Replaces the result of {@code HashSet.newHashSet(size)}, but not that of a submission's method of this name. */
    public static <E> HashSet<E> sized(int size, HashSet<E> set) {
        boolean ofJdk = set != null && set.getClass() == HashSet.class && set.isEmpty();
        return ofJdk ? new OrderedHashSet<>((int) Math.ceil(size / LOAD_FACTOR)) : set;
    }

    private static Object withRepeatableOrder(Object result) {
        boolean immutable = result != null && result.getClass().getName().startsWith(IMMUTABLE_CLASS_PREFIX);
        if (result instanceof Set<?> set) {
            return immutable ? of(set) : isUnstable(set, HashSet.class, set) ? new OrderedHashSet<>(set) : set;
        }
        if (result instanceof Map<?, ?> map) {
            return immutable ? of(map) : isUnstable(map, HashMap.class, map.keySet()) ? new OrderedHashMap<>(map) : map;
        }
        return result;
    }

    /** Whether the table is exactly of that JDK type, and its order depends on identity hash codes. */
    private static boolean isUnstable(Object table, Class<?> type, Set<?> keys) {
        return table.getClass() == type && RepeatableHashes.anyDependsOnIdentity(keys);
    }
}
