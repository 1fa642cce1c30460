package gossipkit.grading.remote.host.jdk;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Replaces {@link IdentityHashMap} in a submission, and iterates in the repeatable order of {@link MemberJvm}. */
public class OrderedIdentityMap<K, V> extends IdentityHashMap<K, V> {

    private static final long serialVersionUID = 1L;

    public OrderedIdentityMap() {}

    public OrderedIdentityMap(int expectedSize) {
        super(expectedSize);
    }

    public OrderedIdentityMap(Map<? extends K, ? extends V> map) {
        super(map);
    }

    @Override
    public V put(K key, V value) {
        // The key gets its identity number now, because insertions have a fixed order.
        RepeatableHashes.identity(key);
        return super.put(key, value);
    }

    @Override
    public Set<K> keySet() {
        return ordered().keySet();
    }

    @Override
    public Collection<V> values() {
        return ordered().values();
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return ordered().entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        ordered().forEach(action);
    }

    private Map<K, V> ordered() {
        return new OrderedMap<>(this, super.keySet(), RepeatableHashes::identity);
    }
}
