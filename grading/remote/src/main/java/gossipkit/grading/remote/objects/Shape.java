package gossipkit.grading.remote.objects;

import java.util.function.Function;

/**
 * How values of one type are taken apart and put together again.
 *
 * @param type names the shape in messages
 * @param fixed the parts that never change
 * @param maker makes a value of those
 * @param state the parts that can change; null if there are none
 * @param filler puts those into a value
 */
record Shape(
        Class<?> type, Function<Object, Object[]> fixed, Maker maker, Function<Object, Object[]> state, Filler filler) {

    static final Object[] NO_PARTS = {};

    /** Makes a value. */
    @FunctionalInterface
    interface Maker {
        Object make(Object[] fixed) throws ReflectiveOperationException;
    }

    /** Replaces the state of a value. */
    @FunctionalInterface
    interface Filler {
        void fill(Object value, Object[] state) throws ReflectiveOperationException;
    }

    static <T> Shape immutable(Class<T> type, Function<T, Object[]> parts, Maker maker) {
        return new Shape(type, value -> parts.apply(type.cast(value)), maker, null, null);
    }

    static Object[] parts(Object... parts) {
        return parts;
    }

    boolean isMutable() {
        return state != null;
    }
}
