package gossipkit.grading.remote.host;

/**
 * Stops a debugger in the failing call. For {@code replay --debug-port}, each method of the subject starts with code
 * that throws and catches this exception when {@link #isDue()}. The JVM's debug agent waits for it.
 */
public final class DebugStop extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static volatile boolean due;

    /** Debuggers show the message. */
    public DebugStop() {
        super("no error: the failing call starts here", null, false, false);
    }

    /** Makes the next method of the subject stop. */
    public static void inNextMethod() {
        due = true;
    }

    /** True once after {@link #inNextMethod()}. */
    public static boolean isDue() {
        boolean now = due;
        due = false;
        return now;
    }
}
