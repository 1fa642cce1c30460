package gossipkit.tests.purity.jdk;

import static java.util.Objects.requireNonNull;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * The gate's single-threaded, deterministic replacement for {@code ConcurrentSkipListMap}. A skip list chooses its
 * levels at random, and a comparator that counts its calls can see them. A tree always makes the same comparisons. As
 * with the original, null is refused, and the map may change while it is being iterated.
 */
public class ConcurrentTreeMap<K, V> extends AbstractMap<K, V> implements ConcurrentNavigableMap<K, V>, Cloneable {

    private NavigableMap<K, V> tree;

    /** Counts the calls, through any view, that may add or remove a key. A {@link TreeCursor} watches it. */
    private AtomicLong changes;

    public ConcurrentTreeMap() {
        this(new TreeMap<>(), new AtomicLong());
    }

    public ConcurrentTreeMap(Comparator<? super K> comparator) {
        this(new TreeMap<>(comparator), new AtomicLong());
    }

    public ConcurrentTreeMap(Map<? extends K, ? extends V> entries) {
        this();
        entries.forEach((key, value) -> tree.put(key, requireNonNull(value)));
    }

    public ConcurrentTreeMap(SortedMap<K, ? extends V> entries) {
        this(entries.comparator());
        entries.forEach((key, value) -> tree.put(requireNonNull(key), requireNonNull(value)));
    }

    private ConcurrentTreeMap(NavigableMap<K, V> tree, AtomicLong changes) {
        this.tree = tree;
        this.changes = changes;
    }

    private ConcurrentNavigableMap<K, V> view(NavigableMap<K, V> part) {
        return new ConcurrentTreeMap<>(part, changes);
    }

    private NavigableMap<K, V> treeForUpdate() {
        changes.incrementAndGet();
        return tree;
    }

    TreeCursor<K, V> cursor() {
        return new TreeCursor<>(tree, changes);
    }

    @Override
    @SuppressWarnings("unchecked")
    public ConcurrentTreeMap<K, V> clone() {
        try {
            ConcurrentTreeMap<K, V> copy = (ConcurrentTreeMap<K, V>) super.clone();
            copy.tree = new TreeMap<>(tree);
            copy.changes = new AtomicLong();
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this class is Cloneable", e);
        }
    }

    @Override
    public int size() {
        return tree.size();
    }

    @Override
    public boolean isEmpty() {
        return tree.isEmpty();
    }

    @Override
    public boolean containsKey(Object key) {
        return tree.containsKey(requireNonNull(key));
    }

    @Override
    public V get(Object key) {
        return tree.get(requireNonNull(key));
    }

    @Override
    public V put(K key, V value) {
        return treeForUpdate().put(requireNonNull(key), requireNonNull(value));
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return treeForUpdate().putIfAbsent(requireNonNull(key), requireNonNull(value));
    }

    @Override
    public V replace(K key, V value) {
        return tree.replace(requireNonNull(key), requireNonNull(value));
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        return tree.replace(requireNonNull(key), requireNonNull(oldValue), requireNonNull(newValue));
    }

    @Override
    public V remove(Object key) {
        return treeForUpdate().remove(requireNonNull(key));
    }

    @Override
    public boolean remove(Object key, Object value) {
        return treeForUpdate().remove(requireNonNull(key), value);
    }

    @Override
    public void clear() {
        treeForUpdate().clear();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        cursor().spliterator(entry -> entry).forEachRemaining(entry -> action.accept(entry.getKey(), entry.getValue()));
    }

    @Override
    public Comparator<? super K> comparator() {
        return tree.comparator();
    }

    @Override
    public K firstKey() {
        return tree.firstKey();
    }

    @Override
    public Entry<K, V> firstEntry() {
        return tree.firstEntry();
    }

    @Override
    public Entry<K, V> pollFirstEntry() {
        return treeForUpdate().pollFirstEntry();
    }

    @Override
    public K lastKey() {
        return tree.lastKey();
    }

    @Override
    public Entry<K, V> lastEntry() {
        return tree.lastEntry();
    }

    @Override
    public Entry<K, V> pollLastEntry() {
        return treeForUpdate().pollLastEntry();
    }

    @Override
    public K lowerKey(K key) {
        return tree.lowerKey(requireNonNull(key));
    }

    @Override
    public Entry<K, V> lowerEntry(K key) {
        return tree.lowerEntry(requireNonNull(key));
    }

    @Override
    public K floorKey(K key) {
        return tree.floorKey(requireNonNull(key));
    }

    @Override
    public Entry<K, V> floorEntry(K key) {
        return tree.floorEntry(requireNonNull(key));
    }

    @Override
    public K ceilingKey(K key) {
        return tree.ceilingKey(requireNonNull(key));
    }

    @Override
    public Entry<K, V> ceilingEntry(K key) {
        return tree.ceilingEntry(requireNonNull(key));
    }

    @Override
    public K higherKey(K key) {
        return tree.higherKey(requireNonNull(key));
    }

    @Override
    public Entry<K, V> higherEntry(K key) {
        return tree.higherEntry(requireNonNull(key));
    }

    @Override
    public ConcurrentNavigableMap<K, V> subMap(K from, boolean withFrom, K to, boolean withTo) {
        return view(tree.subMap(from, withFrom, to, withTo));
    }

    @Override
    public ConcurrentNavigableMap<K, V> headMap(K to, boolean withTo) {
        return view(tree.headMap(to, withTo));
    }

    @Override
    public ConcurrentNavigableMap<K, V> tailMap(K from, boolean withFrom) {
        return view(tree.tailMap(from, withFrom));
    }

    @Override
    public ConcurrentNavigableMap<K, V> subMap(K from, K to) {
        return subMap(from, true, to, false);
    }

    @Override
    public ConcurrentNavigableMap<K, V> headMap(K to) {
        return headMap(to, false);
    }

    @Override
    public ConcurrentNavigableMap<K, V> tailMap(K from) {
        return tailMap(from, true);
    }

    @Override
    public ConcurrentNavigableMap<K, V> descendingMap() {
        return view(tree.descendingMap());
    }

    @Override
    public NavigableSet<K> keySet() {
        return new ConcurrentTreeSet<>(this, null); // With null, the set refuses add().
    }

    @Override
    public NavigableSet<K> navigableKeySet() {
        return new ConcurrentTreeSet<>(this, null);
    }

    @Override
    public NavigableSet<K> descendingKeySet() {
        return descendingMap().navigableKeySet();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return TreeViews.entries(this);
    }

    @Override
    public Collection<V> values() {
        return TreeViews.values(this);
    }
}
