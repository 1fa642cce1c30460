package gossipkit.tests;

import gossipkit.net.Bytes;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Gives the implementation under test equal but distinct arguments, as a network does. So a submission that compares
 * values with {@code ==} fails in the grader's process just as it does in a process of its own.
 */
public final class Copies {

    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return RecordShape.of(type);
        }
    };

    private Copies() {}

    /** Wraps the object in a proxy that copies the arguments of each call. */
    static <T> T passedTo(T object, Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        ReflectionSupport.invokeMethod(method, object, arguments == null ? null : ofAll(arguments))));
    }

    /** Returns a deep copy of each value. Null, enums, Integers and stateful objects (a clock) are not copied. */
    public static Object[] ofAll(Object... values) {
        Object[] copies = new Object[values.length];
        Arrays.setAll(copies, index -> of(values[index]));
        return copies;
    }

    private static Object of(Object value) {
        if (value instanceof String text) {
            return String.valueOf(text.toCharArray());
        } else if (value instanceof Enum || value instanceof Integer) {
            return value;
        } else if (value != null && value.getClass().isArray()) {
            return ofArray(value);
        } else if (value instanceof Record) {
            return SHAPES.get(value.getClass()).copy(value);
        } else if (value instanceof List<?> list) {
            return Collections.unmodifiableList(copyInto(new ArrayList<>(), list));
        } else if (value instanceof Set<?> set) {
            return Collections.unmodifiableSet(copyInto(new LinkedHashSet<>(), set));
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            map.forEach((key, element) -> copy.put(of(key), of(element)));
            return Collections.unmodifiableMap(copy);
        }
        return ofSingleValue(value);
    }

    private static Object ofArray(Object array) {
        Object copy = Array.newInstance(array.getClass().getComponentType(), Array.getLength(array));
        for (int index = 0; index < Array.getLength(array); index++) {
            Array.set(copy, index, of(Array.get(array, index)));
        }
        return copy;
    }

    private static Object ofSingleValue(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(Copies::of);
        } else if (value instanceof Bytes bytes) {
            return Bytes.of(bytes.toArray());
        } else if (value instanceof Long number) {
            return Long.valueOf(number.longValue());
        } else if (value instanceof Instant instant) {
            return Instant.ofEpochSecond(instant.getEpochSecond(), instant.getNano());
        } else if (value instanceof Duration duration) {
            return Duration.ofSeconds(duration.getSeconds(), duration.getNano());
        }
        return value;
    }

    private static <C extends Collection<Object>> C copyInto(C copy, Collection<?> elements) {
        elements.forEach(element -> copy.add(of(element)));
        return copy;
    }

    private record RecordShape(Constructor<?> constructor, List<Method> accessors) {

        /** The constructor and accessors are public already. {@code setAccessible} only makes their calls faster. */
        RecordShape {
            constructor.setAccessible(true);
            accessors.forEach(accessor -> accessor.setAccessible(true));
        }

        static RecordShape of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            try {
                return new RecordShape(
                        type.getConstructor(Arrays.stream(components)
                                .map(RecordComponent::getType)
                                .toArray(Class<?>[]::new)),
                        Arrays.stream(components)
                                .map(RecordComponent::getAccessor)
                                .toList());
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException("a record among the API types must be public: " + type, e);
            }
        }

        Object copy(Object value) {
            try {
                Object[] components = new Object[accessors.size()];
                for (int index = 0; index < components.length; index++) {
                    components[index] = Copies.of(accessors.get(index).invoke(value));
                }
                return constructor.newInstance(components);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("a record must accept its own components: " + value, e);
            }
        }
    }
}
