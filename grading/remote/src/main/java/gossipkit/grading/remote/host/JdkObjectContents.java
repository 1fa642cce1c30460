package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.jdk.PrintingLogger;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.CharArrayWriter;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.Buffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the contents of JDK objects, for the object count of {@link HeldObjectCounter}. It prefers public methods to fields,
 * because their answers are the same in every JDK, and leave out spare capacity.
 */
final class JdkObjectContents {

    /**
     * The classes whose fields are read: atomics, streams and their builders, composed functions, iterators, readers,
     * writers and the like. The fields of all others lead to what the whole JVM shares, such as threads and caches.
     */
    private static final Pattern CLASSES_READ_BY_FIELD = Pattern.compile(
            "java\\.util\\.(?!Locale|Currency|Date|\\w*TimeZone|concurrent\\.locks|logging|regex\\.Pattern).*"
                    + "|java\\.io\\..*|sun\\.nio\\.cs\\.Stream(En|De)coder|java\\.lang\\.(ThreadLocal|ScopedValue).*"
                    + "|java\\.text\\.(MessageFormat|ChoiceFormat|AttributedString|StringCharacterIterator)");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .filter(one -> CLASSES_READ_BY_FIELD.matcher(one.getName()).matches())
                    .flatMap(one -> Arrays.stream(one.getDeclaredFields()))
                    .filter(JdkObjectContents::mayHoldObjects)
                    .toList();
        }
    };

    private JdkObjectContents() {}

    /** How many numbers or characters the object holds. */
    static long primitivesIn(Object object) {
        if (object instanceof CharSequence text) {
            return text.length();
        } else if (object instanceof Buffer buffer) {
            return buffer.capacity();
        } else if (object instanceof ByteArrayOutputStream bytes) {
            return bytes.size();
        } else if (object instanceof ByteArrayInputStream bytes) {
            return bytes.available();
        } else if (object instanceof CharArrayWriter text) {
            return text.size();
        } else if (object instanceof AtomicIntegerArray numbers) {
            return numbers.length();
        } else if (object instanceof AtomicLongArray numbers) {
            return numbers.length();
        }
        return isArrayOfPrimitives(object.getClass()) ? Array.getLength(object) : bitsIn(object) / Long.SIZE;
    }

    private static long bitsIn(Object object) {
        if (object instanceof BitSet bits) {
            return bits.length();
        } else if (object instanceof BigDecimal number) {
            return number.unscaledValue().bitLength();
        }
        return object instanceof BigInteger number ? number.bitLength() : 0;
    }

    /** Passes on each object that {@code object} holds; some may be null. Fields of non-JDK subclasses are skipped. */
    static void forEachIn(Object object, Consumer<Object> held) {
        held.accept(comparatorOf(object));
        if (object instanceof Map<?, ?> map) {
            map.forEach((key, value) -> Arrays.asList(key, value).forEach(held));
        } else if (object instanceof Collection<?> || isBufferOfAStream(object)) {
            ((Iterable<?>) object).forEach(held);
        } else if (object instanceof Map.Entry<?, ?> entry) {
            Arrays.asList(entry.getKey(), entry.getValue()).forEach(held);
        } else if (object instanceof Optional<?> optional) {
            optional.ifPresent(held);
        } else if (object instanceof Object[] elements) {
            Arrays.asList(elements).forEach(held);
        } else if (object instanceof Throwable thrown) {
            Arrays.asList(thrown.getMessage(), thrown.getCause(), thrown.getSuppressed())
                    .forEach(held);
        } else if (object instanceof PrintingLogger logger) {
            Arrays.asList(logger.getHandlers()).forEach(held);
        } else {
            forEachField(object, held);
        }
    }

    private static Object comparatorOf(Object object) {
        if (object instanceof SortedMap<?, ?> map) {
            return map.comparator();
        } else if (object instanceof SortedSet<?> set) {
            return set.comparator();
        } else if (object instanceof PriorityQueue<?> queue) {
            return queue.comparator();
        }
        return object instanceof PriorityBlockingQueue<?> queue ? queue.comparator() : null;
    }

    /** The builder of an {@code IntStream} keeps its numbers in such a buffer. */
    private static boolean isBufferOfAStream(Object object) {
        return object instanceof Iterable<?>
                && object.getClass().getPackageName().equals("java.util.stream");
    }

    private static void forEachField(Object object, Consumer<Object> held) {
        if (object instanceof ThreadLocal<?> local) {
            held.accept(JdkInternals.valueOf(local));
        }
        FIELDS.get(object.getClass()).forEach(field -> held.accept(JdkInternals.read(field, object)));
    }

    /** The size of a buffer is the JDK's choice, and does not tell how much is in it. */
    private static boolean mayHoldObjects(Field field) {
        Class<?> type = field.getType();
        return !Modifier.isStatic(field.getModifiers())
                && !type.isPrimitive()
                && !isArrayOfPrimitives(type)
                && !Buffer.class.isAssignableFrom(type);
    }

    private static boolean isArrayOfPrimitives(Class<?> type) {
        return type.isArray() && type.getComponentType().isPrimitive();
    }
}
