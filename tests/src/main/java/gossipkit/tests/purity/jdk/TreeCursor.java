package gossipkit.tests.purity.jdk;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Iterates over a {@link ConcurrentTreeMap} that may change meanwhile. After a change, it finds its place by key. */
final class TreeCursor<K, V> {

    private static final int CHARACTERISTICS = Spliterator.ORDERED | Spliterator.NONNULL | Spliterator.CONCURRENT;

    private final NavigableMap<K, V> tree;
    private final AtomicLong changes;
    private Iterator<Map.Entry<K, V>> remaining;
    private long changesSeen;
    private K lastKey;

    TreeCursor(NavigableMap<K, V> tree, AtomicLong changes) {
        this.tree = tree;
        this.changes = changes;
    }

    /** A copy of the next entry, or null at the end. */
    private Map.Entry<K, V> advance() {
        if (remaining == null || changesSeen != changes.get()) {
            remaining = (lastKey == null ? tree : tree.tailMap(lastKey, false))
                    .entrySet()
                    .iterator();
            changesSeen = changes.get();
        }
        if (!remaining.hasNext()) {
            return null;
        }
        Map.Entry<K, V> entry = remaining.next();
        lastKey = entry.getKey();
        return Map.entry(lastKey, entry.getValue());
    }

    /** Reads no entry ahead, like the stream of a skip list. */
    <T> Spliterator<T> spliterator(Function<Map.Entry<K, V>, T> projection) {
        return new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, CHARACTERISTICS) {
            @Override
            public boolean tryAdvance(Consumer<? super T> action) {
                Map.Entry<K, V> entry = advance();
                if (entry != null) {
                    action.accept(projection.apply(entry));
                }
                return entry != null;
            }
        };
    }

    /** Reads one entry ahead, as an iterator of a skip list does. */
    <T> Iterator<T> iterator(Function<Map.Entry<K, V>, T> projection) {
        return new Iterator<>() {
            private Map.Entry<K, V> ahead = advance();
            private Map.Entry<K, V> returned;

            @Override
            public boolean hasNext() {
                return ahead != null;
            }

            @Override
            public T next() {
                if (ahead == null) {
                    throw new NoSuchElementException();
                }
                returned = ahead;
                ahead = advance();
                return projection.apply(returned);
            }

            @Override
            public void remove() {
                if (returned == null) {
                    throw new IllegalStateException();
                }
                changes.incrementAndGet();
                tree.remove(returned.getKey());
                returned = null;
            }
        };
    }
}
