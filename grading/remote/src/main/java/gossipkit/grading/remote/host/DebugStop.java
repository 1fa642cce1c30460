package gossipkit.grading.remote.host;

import java.util.Optional;

/**
 * Stops a debugger in one call. For {@code replay --debug-port}, each method of the subject starts with code
 * that throws and catches this exception when {@link #isDue()}. The JVM's debug agent waits for it.
 */
public final class DebugStop extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static volatile boolean due;
    private static volatile StackTraceElement line;

    /** Debuggers show the message. */
    public DebugStop() {
        super("no error: the call to debug starts here");
        line = getStackTrace()[0];
    }

    /** Returns and clears the line that last threw this exception. */
    public static Optional<StackTraceElement> takeLine() {
        Optional<StackTraceElement> taken = Optional.ofNullable(line);
        line = null;
        return taken;
    }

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
