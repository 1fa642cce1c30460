package gossipkit.tests.purity.jdk;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentNavigableMap;

/** The gate's replacement for {@code ConcurrentSkipListSet}, and the key set of a {@link ConcurrentTreeMap}. */
public class ConcurrentTreeSet<E> extends AbstractSet<E> implements NavigableSet<E>, Cloneable {

    /** The dummy value that {@code add} stores: {@code true}. Null in the key set of a map, which refuses to add. */
    private final Object valueOfNewKeys;

    private ConcurrentTreeMap<E, Object> map;

    public ConcurrentTreeSet() {
        this(new ConcurrentTreeMap<>(), true);
    }

    public ConcurrentTreeSet(Comparator<? super E> comparator) {
        this(new ConcurrentTreeMap<>(comparator), true);
    }

    public ConcurrentTreeSet(Collection<? extends E> elements) {
        this();
        elements.forEach(element -> map.putIfAbsent(element, valueOfNewKeys));
    }

    public ConcurrentTreeSet(SortedSet<E> elements) {
        this(elements.comparator());
        elements.forEach(element -> map.putIfAbsent(element, valueOfNewKeys));
    }

    @SuppressWarnings("unchecked")
    ConcurrentTreeSet(ConcurrentNavigableMap<E, ?> map, Object valueOfNewKeys) {
        this.map = (ConcurrentTreeMap<E, Object>) map;
        this.valueOfNewKeys = valueOfNewKeys;
    }

    private NavigableSet<E> view(ConcurrentNavigableMap<E, Object> part) {
        return new ConcurrentTreeSet<>(part, valueOfNewKeys);
    }

    private static <K> K keyOrNull(Map.Entry<K, ?> entry) {
        return entry == null ? null : entry.getKey();
    }

    @Override
    @SuppressWarnings("unchecked")
    public ConcurrentTreeSet<E> clone() {
        try {
            ConcurrentTreeSet<E> copy = (ConcurrentTreeSet<E>) super.clone();
            copy.map = map.clone();
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this class is Cloneable", e);
        }
    }

    @Override
    public boolean add(E element) {
        if (valueOfNewKeys == null) {
            throw new UnsupportedOperationException();
        }
        return map.putIfAbsent(element, valueOfNewKeys) == null;
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public boolean isEmpty() {
        return map.isEmpty();
    }

    @Override
    public boolean contains(Object element) {
        return map.containsKey(element);
    }

    @Override
    public boolean remove(Object element) {
        return map.remove(element) != null;
    }

    @Override
    public boolean removeAll(Collection<?> elements) {
        boolean changed = false;
        for (Object element : elements) {
            changed |= remove(element);
        }
        return changed;
    }

    @Override
    public void clear() {
        map.clear();
    }

    @Override
    public Iterator<E> iterator() {
        return map.cursor().iterator(Map.Entry::getKey);
    }

    @Override
    public Spliterator<E> spliterator() {
        return map.cursor().spliterator(Map.Entry::getKey);
    }

    @Override
    public Iterator<E> descendingIterator() {
        return descendingSet().iterator();
    }

    @Override
    public Comparator<? super E> comparator() {
        return map.comparator();
    }

    @Override
    public E first() {
        return map.firstKey();
    }

    @Override
    public E pollFirst() {
        return keyOrNull(map.pollFirstEntry());
    }

    @Override
    public E last() {
        return map.lastKey();
    }

    @Override
    public E pollLast() {
        return keyOrNull(map.pollLastEntry());
    }

    @Override
    public E lower(E element) {
        return map.lowerKey(element);
    }

    @Override
    public E floor(E element) {
        return map.floorKey(element);
    }

    @Override
    public E ceiling(E element) {
        return map.ceilingKey(element);
    }

    @Override
    public E higher(E element) {
        return map.higherKey(element);
    }

    @Override
    public NavigableSet<E> subSet(E from, boolean withFrom, E to, boolean withTo) {
        return view(map.subMap(from, withFrom, to, withTo));
    }

    @Override
    public NavigableSet<E> headSet(E to, boolean withTo) {
        return view(map.headMap(to, withTo));
    }

    @Override
    public NavigableSet<E> tailSet(E from, boolean withFrom) {
        return view(map.tailMap(from, withFrom));
    }

    @Override
    public NavigableSet<E> subSet(E from, E to) {
        return subSet(from, true, to, false);
    }

    @Override
    public NavigableSet<E> headSet(E to) {
        return headSet(to, false);
    }

    @Override
    public NavigableSet<E> tailSet(E from) {
        return tailSet(from, true);
    }

    @Override
    public NavigableSet<E> descendingSet() {
        return view(map.descendingMap());
    }
}
