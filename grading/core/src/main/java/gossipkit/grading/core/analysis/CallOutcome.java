package gossipkit.grading.core.analysis;

import gossipkit.grading.core.engine.GuardedObject;
import java.util.Objects;

/** The value that a call of a mutant or of its original returned, or the exception that it threw. */
record CallOutcome(Object value, Throwable thrown) {

    static CallOutcome of(GuardedObject.Call<?> call) {
        try {
            return new CallOutcome(call.make(), null);
        } catch (Throwable thrown) {
            return new CallOutcome(null, thrown);
        }
    }

    /** Compares values by content, and exceptions only by class, since their messages are unspecified. */
    boolean isSameAs(CallOutcome other) {
        return thrown == null || other.thrown == null
                ? thrown == other.thrown && Objects.deepEquals(value, other.value)
                : thrown.getClass().getName().equals(other.thrown.getClass().getName());
    }

    Object returnOrThrow() throws Throwable {
        if (thrown != null) {
            throw thrown;
        }
        return value;
    }
}
