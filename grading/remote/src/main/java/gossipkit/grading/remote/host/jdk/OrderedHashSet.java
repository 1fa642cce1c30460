package gossipkit.grading.remote.host.jdk;

import java.util.AbstractSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;

/** Replaces {@link HashSet} in a submission, with the same order on every JVM. See {@link OrderedHashMap}. */
public class OrderedHashSet<E> extends HashSet<E> {

    private static final long serialVersionUID = 1L;

    /** Has no initialiser, because the constructor of {@link HashSet} already calls {@link #add}. */
    private boolean hasIdentityHashedElement;

    public OrderedHashSet() {}

    public OrderedHashSet(int capacity) {
        super(capacity);
    }

    public OrderedHashSet(int capacity, float loadFactor) {
        super(capacity, loadFactor);
    }

    public OrderedHashSet(Collection<? extends E> elements) {
        super(elements);
    }

    @Override
    public boolean add(E element) {
        hasIdentityHashedElement |= RepeatableHashes.register(element);
        return super.add(element);
    }

    @Override
    public Iterator<E> iterator() {
        return hasIdentityHashedElement ? ordered().iterator() : super.iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
        return hasIdentityHashedElement ? ordered().spliterator() : super.spliterator();
    }

    @Override
    public Object[] toArray() {
        return hasIdentityHashedElement ? ordered().toArray() : super.toArray();
    }

    @Override
    public <T> T[] toArray(T[] array) {
        return hasIdentityHashedElement ? ordered().toArray(array) : super.toArray(array);
    }

    private Set<E> ordered() {
        Set<E> table = new AbstractSet<>() {
            @Override
            public Iterator<E> iterator() {
                return OrderedHashSet.super.iterator();
            }

            @Override
            public int size() {
                return OrderedHashSet.super.size();
            }

            @Override
            public boolean remove(Object element) {
                return OrderedHashSet.super.remove(element);
            }
        };
        return new OrderedSet<>(table, RepeatableHashes::ofNullable);
    }
}
