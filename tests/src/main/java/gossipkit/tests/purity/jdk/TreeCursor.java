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
    private Iterator<Map.Entry<K, V>> rest;
    private long changesSeen;
    private K lastKey;

    TreeCursor(NavigableMap<K, V> tree, AtomicLong changes) {
        this.tree = tree;
        this.changes = changes;
    }

    /** A copy of the next entry, or null at the end. */
    private Map.Entry<K, V> advance() {
        if (rest == null || changesSeen != changes.get()) {
            rest = (lastKey == null ? tree : tree.tailMap(lastKey, false))
                    .entrySet()
                    .iterator();
            changesSeen = changes.get();
        }
        if (!rest.hasNext()) {
            return null;
        }
        Map.Entry<K, V> entry = rest.next();
        lastKey = entry.getKey();
        return Map.entry(lastKey, entry.getValue());
    }

    /** Reads each entry when it is its turn, as a stream of a skip list does. */
    <T> Spliterator<T> spliterator(Function<Map.Entry<K, V>, T> part) {
        return new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, CHARACTERISTICS) {
            @Override
            public boolean tryAdvance(Consumer<? super T> action) {
                Map.Entry<K, V> entry = advance();
                if (entry != null) {
                    action.accept(part.apply(entry));
                }
                return entry != null;
            }
        };
    }

    /** Reads one entry ahead, as an iterator of a skip list does. */
    <T> Iterator<T> iterator(Function<Map.Entry<K, V>, T> part) {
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
                return part.apply(returned);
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
