package gossipkit.swim;

import java.util.Objects;

/**
 * The name of a member, unique in its cluster and kept across restarts.
 *
 * @param value the name, not blank
 */
public record MemberId(String value) implements Comparable<MemberId> {

    /**
     * @throws NullPointerException if {@code value} is null
     * @throws IllegalArgumentException if {@code value} is blank
     */
    public MemberId {
        Objects.requireNonNull(value, "value");
        if (value.isBlank()) {
            throw new IllegalArgumentException("value must not be blank");
        }
    }

    /** Compares names like {@link String#compareTo}. */
    @Override
    public int compareTo(MemberId other) {
        return value.compareTo(other.value);
    }

    /** Written out, because the method that Java generates is slow until the JVM has warmed up. */
    @Override
    public boolean equals(Object other) {
        return other instanceof MemberId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    /** Only the name. */
    @Override
    public String toString() {
        return value;
    }
}
