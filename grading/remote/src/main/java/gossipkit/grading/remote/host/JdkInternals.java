package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.fields.FieldWatch;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Reads private fields of the JDK for {@link JdkObjectContents}: no public method tells what a stream or a composed function
 * holds. {@code --add-opens} would work too, but an IDE that runs the checks does not pass it. If a Java version blocks
 * this access, nothing is read: a leak may then go unnoticed, but no correct class fails.
 */
final class JdkInternals {

    /** The access modes of the JDK's own lookup. */
    private static final int TRUSTED = -1;

    private static final Optional<Lookup> LOOKUP = trustedLookup();

    private JdkInternals() {}

    /** Uses the constructor factory for serialisation libraries. Reflection avoids javac's warning about it. */
    private static Optional<Lookup> trustedLookup() {
        try {
            Class<?> factories = Class.forName("sun.reflect.ReflectionFactory");
            Object factory = factories.getMethod("getReflectionFactory").invoke(null);
            Constructor<?> inaccessible = Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class);
            Constructor<?> accessible = (Constructor<?>) factories
                    .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                    .invoke(factory, Lookup.class, inaccessible);
            return Optional.of((Lookup) accessible.newInstance(Object.class, null, TRUSTED));
        } catch (ReflectiveOperationException anotherJava) {
            return Optional.empty();
        }
    }

    /** A watch that can look into the JDK's collections. The lookup itself is given to nobody else. */
    static FieldWatch newFieldWatch() {
        return new FieldWatch(LOOKUP);
    }

    /** The value of a field of any class of the JDK; null if it cannot be read. */
    static Object read(Field field, Object object) {
        try {
            return LOOKUP.isEmpty() ? null : LOOKUP.get().unreflectGetter(field).invoke(object);
        } catch (Throwable thrown) {
            throw AsItIs.thrown(thrown);
        }
    }

    /** The value on this thread, or null if there is none yet. A plain {@code get()} would create one. */
    static Object valueOf(ThreadLocal<?> local) {
        try {
            Object values =
                    call(local, ThreadLocal.class.getDeclaredMethod("getMap", Thread.class), Thread.currentThread());
            boolean present = values != null
                    && call(values, values.getClass().getDeclaredMethod("getEntry", ThreadLocal.class), local) != null;
            return present ? local.get() : null;
        } catch (NoSuchMethodException anotherJava) {
            return null;
        }
    }

    private static Object call(Object receiver, Method method, Object argument) {
        try {
            return LOOKUP.isEmpty() ? null : LOOKUP.get().unreflect(method).invoke(receiver, argument);
        } catch (Throwable thrown) {
            throw AsItIs.thrown(thrown);
        }
    }
}
