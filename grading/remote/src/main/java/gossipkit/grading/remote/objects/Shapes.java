package gossipkit.grading.remote.objects;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Tells which values are copied, and how. All others stay where they are, and the other side gets a handle. */
final class Shapes {

    private final KnownTypes types;
    private final ExceptionShapes exceptions;
    private final Map<Class<?>, Shape> made = new HashMap<>();

    Shapes(KnownTypes types, ExceptionShapes exceptions) {
        this.types = types;
        this.exceptions = exceptions;
    }

    /**
     * Null if the value is not copied.
     *
     * @throws CannotCross if neither a copy nor a handle would be what the other side expects
     */
    Shape of(Object value) throws IOException {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        if (types.isOwn(value)) {
            return null;
        } else if (type.isArray()) {
            return named(knownArray(type));
        } else if (value instanceof Throwable thrown) {
            return named(exceptions.typeOf(thrown));
        } else if (type.isEnum() && types.knows(type) || types.isVocabulary(type) && hasOnlyOwnFields(type)) {
            return named(type);
        }
        Class<?> known = types.nearest(type);
        if (known != type && types.isVocabulary(known)) {
            throw new CannotCross("an object of a subclass of " + known.getSimpleName()
                    + " cannot be sent, because the subclass is not part of the vocabulary");
        }
        return JdkShapes.of(value);
    }

    /** An array of a test's own class arrives as an array of an interface that the class has, such as Comparable. */
    private Class<?> knownArray(Class<?> type) {
        if (type.isArray()) {
            return knownArray(type.getComponentType()).arrayType();
        }
        Class<?> known = types.nearest(type);
        boolean saysNothing = known == Object.class || known == Record.class || known == Enum.class;
        return saysNothing ? types.interfacesOf(type).stream().findFirst().orElse(Object.class) : known;
    }

    /** The fields of the JDK's classes cannot be read. */
    boolean hasOnlyOwnFields(Class<?> type) {
        return type == Object.class
                || type == Record.class
                || types.isVocabulary(type) && !type.isAnonymousClass() && hasOnlyOwnFields(type.getSuperclass());
    }

    /** The shape that a message names. */
    Shape named(Class<?> type) throws IOException {
        Shape shape = made.computeIfAbsent(type, this::make);
        if (shape == null) {
            throw new IOException("a type whose objects are not copied");
        }
        return shape;
    }

    private Shape make(Class<?> type) {
        if (type.isArray()) {
            return array(type);
        } else if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return Shape.immutable(
                    type, one -> Shape.parts(((Enum<?>) one).ordinal()), parts -> constants[(Integer) parts[0]]);
        } else if (Throwable.class.isAssignableFrom(type)) {
            return exceptions.of(type, new Fields(type, types));
        } else if (!types.isVocabulary(type)) {
            return JdkShapes.named(type);
        }
        return Modifier.isAbstract(type.getModifiers()) || !hasOnlyOwnFields(type) ? null : ofVocabulary(type);
    }

    private Shape ofVocabulary(Class<?> type) {
        Fields fields = new Fields(type, types);
        if (!type.isRecord()) {
            return new Shape(type, value -> Shape.NO_PARTS, parts -> Blanks.of(type), fields::read, fields::write);
        }
        return Shape.immutable(type, fields::read, parts -> {
            Constructor<?> canonical = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(parts);
        });
    }

    private static Shape array(Class<?> type) {
        Class<?> element = type.getComponentType();
        return new Shape(
                type,
                array -> Shape.parts(Array.getLength(array)),
                parts -> Array.newInstance(element, PackedArrays.length(parts[0])),
                array -> element.isPrimitive() ? Shape.parts(PackedArrays.pack(array)) : ((Object[]) array).clone(),
                (array, state) -> {
                    if (element.isPrimitive()) {
                        PackedArrays.fill(array, (ByteBuffer) state[0]);
                    } else {
                        System.arraycopy(state, 0, array, 0, state.length);
                    }
                });
    }
}
