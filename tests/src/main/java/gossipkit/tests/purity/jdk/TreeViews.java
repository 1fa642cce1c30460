package gossipkit.tests.purity.jdk;

import java.util.AbstractCollection;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;

/** The entries and the values of a {@link ConcurrentTreeMap}. */
final class TreeViews {

    private TreeViews() {}

    static <K, V> Set<Map.Entry<K, V>> entries(ConcurrentTreeMap<K, V> map) {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return map.cursor().iterator(entry -> entry);
            }

            @Override
            public Spliterator<Map.Entry<K, V>> spliterator() {
                return map.cursor().spliterator(entry -> entry);
            }

            @Override
            public boolean contains(Object object) {
                return object instanceof Map.Entry<?, ?> entry
                        && map.containsKey(entry.getKey())
                        && map.get(entry.getKey()).equals(entry.getValue());
            }

            @Override
            public boolean remove(Object object) {
                return object instanceof Map.Entry<?, ?> entry && map.remove(entry.getKey(), entry.getValue());
            }

            @Override
            public int size() {
                return map.size();
            }
        };
    }

    static <V> Collection<V> values(ConcurrentTreeMap<?, V> map) {
        return new AbstractCollection<>() {
            @Override
            public Iterator<V> iterator() {
                return map.cursor().iterator(Map.Entry::getValue);
            }

            @Override
            public Spliterator<V> spliterator() {
                return map.cursor().spliterator(Map.Entry::getValue);
            }

            @Override
            public int size() {
                return map.size();
            }
        };
    }
}
