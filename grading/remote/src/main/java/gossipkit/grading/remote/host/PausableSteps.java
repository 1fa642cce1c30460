package gossipkit.grading.remote.host;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;

/**
 * Counts the {@link Steps} of an imported lab's classes. Counting can make a tight loop ten times slower, so it can
 * pause while a timeout is measured. The switch is a {@link MutableCallSite}, because the JIT compiler removes a paused
 * call entirely, whereas a flag would be read at each step.
 */
public final class PausableSteps {

    private static final MethodType TYPE = MethodType.methodType(void.class, int.class);
    private static final MethodHandle COUNTING = counting();
    private static final MutableCallSite CALL_SITE = new MutableCallSite(COUNTING);
    private static final MethodHandle INVOKER = CALL_SITE.dynamicInvoker();

    private PausableSteps() {}

    private static MethodHandle counting() {
        try {
            return MethodHandles.lookup().findStatic(Steps.class, "count", TYPE);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void count(int site) throws Throwable {
        INVOKER.invokeExact(site);
    }

    public static boolean isPaused() {
        return CALL_SITE.getTarget() != COUNTING;
    }

    /** Also affects a loop that is running in another thread. */
    public static synchronized void setPaused(boolean paused) {
        if (paused != isPaused()) {
            CALL_SITE.setTarget(paused ? MethodHandles.empty(TYPE) : COUNTING);
            MutableCallSite.syncAll(new MutableCallSite[] {CALL_SITE});
        }
    }
}
