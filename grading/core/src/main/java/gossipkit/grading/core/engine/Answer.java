package gossipkit.grading.core.engine;

import java.util.Objects;

/** What a call returned, or threw. */
public record Answer(Object value, Throwable thrown) {

    public static Answer of(GuardedObject.Call<?> call) {
        try {
            return new Answer(call.make(), null);
        } catch (Throwable thrown) {
            return new Answer(null, thrown);
        }
    }

    /** The messages of exceptions are free. */
    public boolean isSameAs(Answer other) {
        return thrown == null || other.thrown == null
                ? thrown == other.thrown && Objects.deepEquals(value, other.value)
                : thrown.getClass().getName().equals(other.thrown.getClass().getName());
    }

    public Object deliver() throws Throwable {
        if (thrown != null) {
            throw thrown;
        }
        return value;
    }
}
