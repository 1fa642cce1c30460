package gossipkit.grading.remote.host.jdk;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Classifies a class by where its hash codes come from, so that {@link RepeatableHashes} can make them repeatable. */
enum HashKind {
    /** The class computes its own hash codes. A submission's code does so through {@link RepeatableHashes}. */
    VALUE,
    /** The JVM chooses the hash codes. */
    IDENTITY,
    /** A path: its hash code holds the identity of its file system. */
    PATH,
    /** A record whose generated hash code combines its components, some of which may have identity hash codes. */
    RECORD,
    /** The JDK combines the hash codes of the elements. */
    CONTAINER;

    private static final List<Class<?>> CONTAINERS =
            List.of(List.class, Set.class, Map.class, Map.Entry.class, Optional.class);

    /** Records may contain themselves, so the search for a component with an identity has a limit. */
    private static final int DEPTH_MAX = 3;

    private static final ClassValue<HashKind> KINDS = new ClassValue<>() {
        @Override
        protected HashKind computeValue(Class<?> type) {
            return classify(type, 0);
        }
    };

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    static HashKind of(Class<?> type) {
        return KINDS.get(type);
    }

    static List<Object> components(Object object) {
        List<Object> components = new ArrayList<>();
        try {
            for (Field field : FIELDS.get(object.getClass())) {
                components.add(field.get(object));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the fields were made accessible", e);
        }
        return components;
    }

    private static HashKind classify(Class<?> type, int depth) {
        Method hashCode = hashCodeOf(type);
        Class<?> declaring = hashCode.getDeclaringClass();
        // The JDK's gatherers are records of lambdas. Its scoped values draw their hash codes from one sequence.
        if (declaring == Object.class
                || declaring == ScopedValue.class
                || declaring == Enum.class
                || declaring.getName().startsWith("java.util.stream.Gatherers$")) {
            return IDENTITY;
        }
        if (Path.class.isAssignableFrom(type)) {
            return PATH;
        }
        boolean isOfJdk = declaring.getModule().isNamed();
        if (isOfJdk) {
            return CONTAINERS.stream().anyMatch(container -> container.isAssignableFrom(type)) ? CONTAINER : VALUE;
        }
        // The hashCode() that javac writes for a record is final. The class is not, if tests may mock it.
        boolean generated = type.getSuperclass() == Record.class && Modifier.isFinal(hashCode.getModifiers());
        return generated && !holdsOnlyValues(type, depth) ? RECORD : VALUE;
    }

    private static boolean holdsOnlyValues(Class<?> type, int depth) {
        return depth < DEPTH_MAX
                && FIELDS.get(type).stream()
                        .map(Field::getType)
                        .allMatch(part -> part.isPrimitive()
                                || Modifier.isFinal(part.getModifiers()) && classify(part, depth + 1) == VALUE);
    }

    private static Method hashCodeOf(Class<?> type) {
        try {
            return type.getMethod("hashCode");
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every class has hashCode()", e);
        }
    }
}
