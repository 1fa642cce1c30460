package gossipkit.tests;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.OptionalLong;

/** Counts what an object of the class under test holds, for the rules that bound memory. */
public final class HeldObjects {

    /** The grader answers this call itself, wherever the object runs. */
    private interface Request {
        long countHeldObjects();
    }

    private static final Method COUNT = Request.class.getDeclaredMethods()[0];

    private HeldObjects() {}

    /**
     * How many objects can be reached from it; empty without a grader. Compare two counts, such as those after a run
     * and after one ten times as long: a single one depends on how the class stores things.
     *
     * @param made what {@link Subject#make} has returned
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
     * Compares two counts of a member, if there are any.
     *
     * @param growthLimit it must have grown by less
     * @param between what happened between the counts, as the end of a sentence that begins with "before"
     * @throws RuleBroken if it has grown by that limit or more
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
