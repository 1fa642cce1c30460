package gossipkit.grading.remote.host.jdk;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/** A view of a submission's map that iterates in the repeatable order of {@link MemberJvm}. */
final class OrderedMap<K, V> extends AbstractMap<K, V> {

    private final Map<K, V> map;
    private final Set<K> keys;

    /** The map's own key set is passed in, because a subclass may have replaced {@code keySet()} with this view's. */
    OrderedMap(Map<K, V> map, Set<K> keys, ToIntFunction<Object> hash) {
        this(map, new OrderedSet<>(keys, hash));
    }

    OrderedMap(Map<K, V> map, OrderedSet<K> keys) {
        this.map = map;
        this.keys = keys;
    }

    @Override
    public V get(Object key) {
        return map.get(key);
    }

    @Override
    public boolean containsKey(Object key) {
        return map.containsKey(key);
    }

    @Override
    public Set<K> keySet() {
        return keys;
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new Entries();
            }
        };
    }

    private final class Entries implements Iterator<Entry<K, V>> {

        private final Iterator<K> ordered = keys.iterator();

        @Override
        public boolean hasNext() {
            return ordered.hasNext();
        }

        @Override
        public Entry<K, V> next() {
            return new WritingEntry(ordered.next());
        }

        @Override
        public void remove() {
            ordered.remove();
        }
    }

    private final class WritingEntry extends SimpleEntry<K, V> {

        private static final long serialVersionUID = 1L;

        WritingEntry(K key) {
            super(key, map.get(key));
        }

        @Override
        public V setValue(V value) {
            map.put(getKey(), value);
            return super.setValue(value);
        }
    }
}
