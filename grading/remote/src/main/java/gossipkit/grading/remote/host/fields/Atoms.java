package gossipkit.grading.remote.host.fields;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The texts of values that hold no other objects. Classes are compared exactly, since a subclass may be the submission's. */
final class Atoms {

    /** A longer text is cut. */
    static final int CHARS_MAX = 100;

    private static final int BITS_MAX = 4_096;

    private static final Set<Class<?>> WITH_SHORT_TEXT = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            AtomicBoolean.class,
            AtomicInteger.class,
            AtomicLong.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            Duration.class,
            Instant.class,
            UUID.class);

    private Atoms() {}

    /** Empty if it is no such value. */
    static Optional<String> textOf(Object value) {
        return switch (value) {
            case null -> Optional.of("null");
            case String text -> Optional.of(quoted(text));
            case StringBuilder text -> Optional.of(quoted(text));
            case Enum<?> constant -> Optional.of(constant.name());
            default -> hasShortText(value) ? Optional.of(value.toString()) : Optional.empty();
        };
    }

    private static String quoted(CharSequence text) {
        return '"' + Value.cut(text, CHARS_MAX) + '"';
    }

    private static boolean hasShortText(Object value) {
        Class<?> type = value.getClass();
        return WITH_SHORT_TEXT.contains(type)
                || type == BitSet.class && ((BitSet) value).length() <= BITS_MAX
                || type == BigInteger.class && ((BigInteger) value).bitLength() <= BITS_MAX;
    }
}
