package gossipkit.grading.remote.host.jdk;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.ToIntFunction;

/** A view of a submission's set that iterates in the repeatable order of {@link MemberJvm}. */
final class OrderedSet<E> extends AbstractSet<E> {

    private final Set<E> elements;
    private final ToIntFunction<Object> hash;
    private final boolean immutable;

    /** The cached order of an immutable set; null until the first iteration. */
    private ElementRanking cachedRanking;

    OrderedSet(Set<E> elements, ToIntFunction<Object> hash) {
        this(elements, hash, false);
    }

    /** If the set is immutable, the caller must not let anybody remove through this view. */
    OrderedSet(Set<E> elements, ToIntFunction<Object> hash, boolean immutable) {
        this.elements = elements;
        this.hash = hash;
        this.immutable = immutable;
    }

    @Override
    public int size() {
        return elements.size();
    }

    @Override
    public boolean contains(Object element) {
        return elements.contains(element);
    }

    @Override
    public boolean remove(Object element) {
        return elements.remove(element);
    }

    @Override
    public void clear() {
        elements.clear();
    }

    @Override
    public Iterator<E> iterator() {
        MemberJvm jvm = MemberJvm.current();
        ElementRanking ranking = cachedRanking == null ? jvm.ranking(elements, hash) : cachedRanking;
        Iterator<E> ordered = jvm.<E>inOrder(ranking).iterator();
        if (immutable) {
            cachedRanking = ranking;
            return ordered;
        }
        return new Iterator<>() {
            /** Advances in parallel, so that a change during the loop throws as it does in the JDK. */
            private Iterator<E> modificationCheck = elements.iterator();

            private E last;

            @Override
            public boolean hasNext() {
                return ordered.hasNext();
            }

            @Override
            public E next() {
                last = ordered.next();
                modificationCheck.next();
                return last;
            }

            @Override
            public void remove() {
                ordered.remove();
                elements.remove(last);
                modificationCheck = elements.iterator();
            }
        };
    }
}
