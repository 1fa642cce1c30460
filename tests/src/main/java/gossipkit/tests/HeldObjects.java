package gossipkit.tests;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.OptionalLong;

/** Counts the objects that are reachable from an object under test, for the rules that limit memory. */
public final class HeldObjects {

    /** A call that the grader's proxy answers itself, in whichever process the object lives. */
    private interface Request {
        long countHeldObjects();
    }

    private static final Method COUNT = Request.class.getDeclaredMethods()[0];

    private HeldObjects() {}

    /**
     * Counts the objects reachable from a result of {@link Subject#make}; empty outside the grader. Compare two counts,
     * such as after a short and a long run: a single count depends on the submission's data structures.
     */
    public static OptionalLong of(Object made) {
        if (!Subject.isInGrader()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of((Long) Proxy.getInvocationHandler(made).invoke(made, COUNT, null));
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable checked) {
            throw new UndeclaredThrowableException(checked);
        }
    }

    /**
     * Throws {@link RuleBroken} if a member's object count has grown by {@code growthLimit} or more. Does nothing if a
     * count is missing.
     *
     * @param between what happened between the counts, as the end of a sentence that begins with "before"
     */
    public static void demandBounded(
            String rule, String member, OptionalLong before, OptionalLong after, long growthLimit, String between) {
        if (before.isPresent() && after.isPresent()) {
            Demands.demand(
                    rule,
                    after.getAsLong() - before.getAsLong() < growthLimit,
                    "about " + before.getAsLong() + " objects in " + member + ", as many as it held before " + between,
                    after.getAsLong());
        }
    }
}
