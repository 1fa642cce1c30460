package gossipkit.grading.remote.objects;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An exception keeps its message, its cause, and the fields that it has from the vocabulary. It keeps its class if that
 * is known. An exception of any other class arrives as its nearest known superclass.
 */
final class ExceptionShapes {

    private static final int CHARS_MAX = 4_000;
    private static final int CAUSES_MAX = 16;

    /** Where a class lies would tell a learner's test which implementation it calls. */
    private static final Pattern SUBJECT_PACKAGE = Pattern.compile("gossipkit\\.(solution|exercise)\\.\\w+\\.");

    private static final Map<Throwable, String> ORIGINAL_TYPES = Collections.synchronizedMap(new WeakHashMap<>());

    private final KnownTypes types;
    private boolean withLines = true;

    ExceptionShapes(KnownTypes types) {
        this.types = types;
    }

    /** From now on, exceptions do not say where they were thrown. */
    void hideLines() {
        withLines = false;
    }

    /** The name of the class that was thrown on the other side; empty if this is no copy. */
    static Optional<String> originalType(Throwable thrown) {
        return Optional.ofNullable(ORIGINAL_TYPES.get(thrown));
    }

    static String withoutPackage(String text) {
        return text == null ? null : SUBJECT_PACKAGE.matcher(text).replaceAll("");
    }

    /** The class that it will have on the other side. Some of the JDK build their messages from private fields. */
    Class<?> typeOf(Throwable thrown) {
        Class<?> type = types.nearest(thrown.getClass());
        while (!types.isVocabulary(type) && (!types.knows(type) || hasOwnMessage(type))) {
            type = type.getSuperclass();
        }
        return type;
    }

    private static boolean hasOwnMessage(Class<?> type) {
        return type != NullPointerException.class && declarerOfMessage(type) != Throwable.class;
    }

    private static Class<?> declarerOfMessage(Class<?> type) {
        try {
            return type.getMethod("getMessage").getDeclaringClass();
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " is no exception", e);
        }
    }

    /** Null for a class that no copy may have: a test engine would take an OutOfMemoryError for its own. */
    Shape of(Class<?> type, Fields fields) {
        return VirtualMachineError.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())
                ? null
                : new Shape(
                        type,
                        value -> parts((Throwable) value),
                        parts -> make(type, parts),
                        fields::read,
                        fields::write);
    }

    private Object[] parts(Throwable thrown) {
        String message = withoutPackage(message(thrown));
        return Shape.parts(
                message == null ? null : message.substring(0, Math.min(message.length(), CHARS_MAX)),
                causeOf(thrown),
                withLines ? thrown.getClass().getName() : typeOf(thrown).getName(),
                withLines ? newestLine(thrown) : null);
    }

    /** Null also if the causes go in a circle or on and on: no copy of them could be made. */
    private static Throwable causeOf(Throwable thrown) {
        List<Throwable> causes = Stream.iterate(thrown.getCause(), Exception.class::isInstance, Throwable::getCause)
                .limit(CAUSES_MAX + 1)
                .toList();
        return causes.isEmpty() || causes.size() > CAUSES_MAX ? null : causes.get(0);
    }

    /** If the vocabulary builds the message, the copy does so again: it needs what the constructor was given. */
    private String message(Throwable thrown) {
        Class<?> type = thrown.getClass();
        if (!types.isVocabulary(declarerOfMessage(type))) {
            return thrown.getMessage();
        }
        type = types.nearest(type);
        while (types.isVocabulary(type.getSuperclass())) {
            type = type.getSuperclass();
        }
        try {
            return (String) MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                    .findSpecial(Throwable.class, "getMessage", MethodType.methodType(String.class), type)
                    .invoke(thrown);
        } catch (Throwable e) {
            throw new CannotCross("the message of " + type.getSimpleName() + " cannot be read");
        }
    }

    private static Object[] newestLine(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> SUBJECT_PACKAGE.matcher(frame.getClassName()).lookingAt())
                .findFirst()
                .map(frame -> Shape.parts(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber()))
                .orElse(null);
    }

    private static Throwable make(Class<?> type, Object[] parts) throws ReflectiveOperationException {
        Throwable copy = (Throwable) Blanks.of(type, Shape.parts((String) parts[0]));
        copy.initCause((Throwable) parts[1]);
        copy.setStackTrace(
                parts[3] instanceof Object[] line
                        ? new StackTraceElement[] {
                            new StackTraceElement(
                                    (String) line[0], (String) line[1], (String) line[2], (Integer) line[3])
                        }
                        : new StackTraceElement[0]);
        ORIGINAL_TYPES.put(copy, (String) parts[2]);
        return copy;
    }
}
