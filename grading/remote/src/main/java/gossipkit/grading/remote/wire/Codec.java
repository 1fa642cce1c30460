package gossipkit.grading.remote.wire;

import java.io.IOException;
import java.lang.reflect.Type;

/**
 * How values of one type go over the pipe, derived from the type: numbers, text, times, enums, records, sealed
 * interfaces of records, and collections of these. What is read is made by the constructors of the vocabulary, which
 * refuse nonsense.
 */
public interface Codec {

    /** Writes what {@link #read} reads; whatever the value throws when it is asked is thrown. */
    void write(Encoder to, Object value);

    /** The next value. */
    Object read(Decoder from) throws IOException;

    /**
     * The codec for a type.
     *
     * @throws IllegalArgumentException if no value of that type can go over the pipe
     */
    static Codec of(Type type) {
        return Codecs.of(type);
    }

    /** The same, for values that may be null. */
    static Codec nullable(Type type) {
        Codec value = of(type);
        return type instanceof Class<?> known && known.isPrimitive() ? value : new Nullable(value);
    }

    /** A value or null. */
    record Nullable(Codec value) implements Codec {

        @Override
        public void write(Encoder to, Object any) {
            to.bool(any != null);
            if (any != null) {
                value.write(to, any);
            }
        }

        @Override
        public Object read(Decoder from) throws IOException {
            return from.bool() ? value.read(from) : null;
        }
    }
}
