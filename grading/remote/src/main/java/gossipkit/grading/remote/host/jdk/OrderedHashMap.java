package gossipkit.grading.remote.host.jdk;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Stands in for {@link HashMap}. It behaves exactly like one until it gets a key whose hash code the JVM would choose.
 * From then on it iterates in the order of the {@link MemberJvm}.
 */
public class OrderedHashMap<K, V> extends HashMap<K, V> {

    private static final long serialVersionUID = 1L;

    private boolean hasIdentityHashedKey;

    public OrderedHashMap() {}

    public OrderedHashMap(int capacity) {
        super(capacity);
    }

    public OrderedHashMap(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    public OrderedHashMap(Map<? extends K, ? extends V> map) {
        super(map);
        map.keySet().forEach(this::registered);
    }

    private K registered(K key) {
        hasIdentityHashedKey |= RepeatableHashes.register(key);
        return key;
    }

    @Override
    public V put(K key, V value) {
        return super.put(registered(key), value);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> map) {
        map.keySet().forEach(this::registered);
        super.putAll(map);
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return super.putIfAbsent(registered(key), value);
    }

    @Override
    public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        return super.computeIfAbsent(registered(key), function);
    }

    @Override
    public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        return super.compute(registered(key), function);
    }

    @Override
    public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        return super.merge(registered(key), value, function);
    }

    @Override
    public Set<K> keySet() {
        return hasIdentityHashedKey ? ordered().keySet() : super.keySet();
    }

    @Override
    public Collection<V> values() {
        return hasIdentityHashedKey ? ordered().values() : super.values();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return hasIdentityHashedKey ? ordered().entrySet() : super.entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        if (hasIdentityHashedKey) {
            ordered().forEach(action);
        } else {
            super.forEach(action);
        }
    }

    private Map<K, V> ordered() {
        return new OrderedMap<>(this, super.keySet(), RepeatableHashes::ofNullable);
    }
}
