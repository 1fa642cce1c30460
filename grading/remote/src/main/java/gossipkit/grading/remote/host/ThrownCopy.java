package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Codecs;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies an exception to another process, with its message, its causes, and the fields that the API types declare. If
 * its class is neither the JDK's nor an API type, it arrives as the nearest superclass that is.
 */
public final class ThrownCopy {
    private static final int CHARS_MAX = 4_000;
    private static final int CAUSES_MAX = 16;

    /** The package of a class would tell a learner's test which implementation it calls. */
    private static final Pattern SUBJECT_PACKAGE = Pattern.compile("gossipkit\\.(solution|exercise)\\.\\w+\\.");

    private static final Map<Throwable, String> ORIGINAL_TYPES = Collections.synchronizedMap(new WeakHashMap<>());

    /** A cache, since the JDK generates a class for each of these constructors. */
    private static final Map<Class<?>, Constructor<?>> CONSTRUCTORS = new ConcurrentHashMap<>();

    private final Class<?> anyApiType;

    private ThrownCopy(Class<?> anyApiType) {
        this.anyApiType = anyApiType;
    }

    /** Encodes an exception. {@code anyApiType} is any one of the API types: its package identifies the others. */
    public static byte[] write(Throwable thrown, Class<?> anyApiType) throws Throwable {
        List<Throwable> causes = Stream.iterate(thrown.getCause(), Exception.class::isInstance, Throwable::getCause)
                .limit(CAUSES_MAX + 1)
                .toList();
        Encoder to = new Encoder(Protocol.FRAME_BYTES_MAX);
        int start = to.position();
        ThrownCopy copier = new ThrownCopy(anyApiType);
        copier.writeOne(to, thrown);
        for (Throwable cause : causes.size() > CAUSES_MAX ? List.<Throwable>of() : causes) {
            copier.writeOne(to, cause);
        }
        return to.bytesSince(start);
    }

    /** Decodes an exception, or throws if the bytes are invalid. It makes only API and JDK objects. */
    public static Throwable read(byte[] bytes, Class<?> anyApiType) throws IOException {
        try {
            return new ThrownCopy(anyApiType).readChain(new Decoder(bytes), CAUSES_MAX);
        } catch (ReflectiveOperationException e) {
            throw new IOException("an exception that cannot be copied", e);
        }
    }

    /** The original class name of a copied exception; empty if the exception was thrown in this process. */
    public static Optional<String> originalType(Throwable thrown) {
        return Optional.ofNullable(ORIGINAL_TYPES.get(thrown));
    }

    private void writeOne(Encoder to, Throwable thrown) throws Throwable {
        Class<?> type = thrown.getClass();
        while (!canCopy(type)) {
            type = type.getSuperclass();
        }
        to.text(type.getName());
        to.text(thrown.getClass().getName());
        Lists.nullable(
                to,
                message(thrown, type),
                (frame, text) -> frame.text(SUBJECT_PACKAGE
                        .matcher(text.substring(0, Math.min(text.length(), CHARS_MAX)))
                        .replaceAll("")));
        for (Field field : fields(type)) {
            Codec.nullable(field.getGenericType()).write(to, field.get(thrown));
        }
    }

    private Throwable readChain(Decoder from, int causesLeft) throws IOException, ReflectiveOperationException {
        Class<?> type = Class.forName(from.text(), false, anyApiType.getClassLoader());
        if (!Exception.class.isAssignableFrom(type) && !AssertionError.class.isAssignableFrom(type) || !canCopy(type)) {
            throw new IOException("a type that is never copied");
        }
        String original = from.text();
        Throwable copy = instantiate(type, Lists.nullable(from, Decoder::text));
        for (Field field : fields(type)) {
            field.set(copy, Codec.nullable(field.getGenericType()).read(from));
        }
        copy.setStackTrace(new StackTraceElement[0]);
        ORIGINAL_TYPES.put(copy, original);
        return copy.initCause(from.hasMore() && causesLeft > 0 ? readChain(from, causesLeft - 1) : null);
    }

    /** Some exceptions of the JDK build their messages from private fields, which a copy would lack. */
    private boolean canCopy(Class<?> type) throws NoSuchMethodException {
        boolean isOfJdk = type.getModule() == Object.class.getModule() && Modifier.isPublic(type.getModifiers());
        boolean hasPlainMessage = type == NullPointerException.class || messageOwner(type) == Throwable.class;
        return !Modifier.isAbstract(type.getModifiers()) && (isApi(type) || isOfJdk && hasPlainMessage);
    }

    private static Class<?> messageOwner(Class<?> type) throws NoSuchMethodException {
        return type.getMethod("getMessage").getDeclaringClass();
    }

    private boolean isApi(Class<?> type) {
        return type.getPackage() == anyApiType.getPackage();
    }

    private Stream<Class<?>> apiClasses(Class<?> type) {
        return Stream.iterate(type, this::isApi, Class::getSuperclass);
    }

    private List<Field> fields(Class<?> type) {
        return apiClasses(type)
                .flatMap(one -> Stream.of(one.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && Codecs.exists(field.getGenericType()))
                .filter(Field::trySetAccessible)
                .sorted(Comparator.comparing(Field::toString))
                .toList();
    }

    /** If an API type builds the message, returns the constructor's raw message, since the copy builds it again. */
    private String message(Throwable thrown, Class<?> type) throws Throwable {
        if (!isApi(type) || !isApi(messageOwner(thrown.getClass()))) {
            return thrown.getMessage();
        }
        Class<?> top = apiClasses(type).reduce((lower, upper) -> upper).orElseThrow();
        return (String) MethodHandles.privateLookupIn(top, MethodHandles.lookup())
                .findSpecial(Throwable.class, "getMessage", MethodType.methodType(String.class), top)
                .invoke(thrown);
    }

    /** Skips the class's own constructors, as serialisation does. javac warns of each direct use of this factory. */
    private static Throwable instantiate(Class<?> type, String message) throws ReflectiveOperationException {
        if (!CONSTRUCTORS.containsKey(type)) {
            Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
            CONSTRUCTORS.put(type, (Constructor<?>)
                    factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                            .invoke(
                                    factory.getMethod("getReflectionFactory").invoke(null),
                                    type,
                                    Throwable.class.getConstructor(String.class)));
        }
        return (Throwable) CONSTRUCTORS.get(type).newInstance(message);
    }
}
