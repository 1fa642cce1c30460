package gossipkit.repair;

import gossipkit.net.Bytes;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/**
 * What is held under a key: a value, or the fact that the key was deleted.
 *
 * @param version which write it is; 0 or more
 * @param value what was written; nothing if the key was deleted
 */
public record Entry(long version, Optional<Bytes> value) {

    /** A deletion is greater than every value. */
    private static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::version)
            .thenComparing(Entry::isDeletion)
            .thenComparing(entry -> entry.value.orElseGet(Bytes::of));

    /**
     * @throws NullPointerException if the value is null
     * @throws IllegalArgumentException if the version is negative
     */
    public Entry {
        Objects.requireNonNull(value, "value");
        if (version < 0) {
            throw new IllegalArgumentException("version must not be negative: " + version);
        }
    }

    /** That value. An empty one is a value like any other. */
    public static Entry of(long version, Bytes value) {
        return new Entry(version, Optional.of(value));
    }

    /** The key was deleted. */
    public static Entry deleted(long version) {
        return new Entry(version, Optional.empty());
    }

    private boolean isDeletion() {
        return value.isEmpty();
    }

    /**
     * Whether this one wins, if both were written under one key. The greater version wins; in one version, a deletion
     * wins over a value, and the greater value over the smaller. No entry wins over itself.
     */
    public boolean supersedes(Entry other) {
        return ORDER.compare(this, other) > 0;
    }

    /** {@code 01@3}, {@code deleted@4}. */
    @Override
    public String toString() {
        return value.map(Bytes::visible).orElse("deleted") + "@" + version;
    }
}
