package gossipkit.grading.remote.host;

import java.lang.reflect.Field;

/**
 * The order in which {@code Set.of} and {@code Map.of} show their elements. Java draws it anew for each process, so
 * that nobody relies on it; a test that does would get another result each time. Here it is one of two, which
 * differ for any two elements. The sets that a submission makes are ordered by its {@link StandIns}.
 */
public final class SetOrder {

    private static final long SALT = 0x5DEECE66L;

    private SetOrder() {}

    /** Chooses one; a Java that does not let it be chosen keeps its own. */
    public static void choose(boolean reversed) {
        try {
            Class<?> sets = Class.forName("java.util.ImmutableCollections");
            // By reflection: the compiler warns of each use, and newer Javas may not have it.
            Class<?> memory = Class.forName("sun.misc.Unsafe");
            Field only = memory.getDeclaredField("theUnsafe");
            only.setAccessible(true);
            Object unsafe = only.get(null);
            put(unsafe, sets.getDeclaredField("REVERSE"), "putBoolean", boolean.class, reversed);
            put(unsafe, sets.getDeclaredField("SALT32L"), "putLong", long.class, SALT);
        } catch (ReflectiveOperationException | RuntimeException anotherJava) {
            return;
        }
    }

    private static void put(Object unsafe, Field field, String method, Class<?> type, Object value)
            throws ReflectiveOperationException {
        Class<?> memory = unsafe.getClass();
        Object base = memory.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
        Object offset = memory.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
        memory.getMethod(method, Object.class, long.class, type).invoke(unsafe, base, offset, value);
    }
}
