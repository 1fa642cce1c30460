package gossipkit.grading.remote.host;

/** A class that javac has compiled exceeds a limit of the JVM once the kit adds its own code. It gets no score. */
public final class NoRoomError extends ClassFormatError {
    private static final long serialVersionUID = 1L;

    public NoRoomError(RuntimeException tooLarge) {
        super("the grader has no room for its own code (" + tooLarge.getMessage() + "): split it");
        initCause(tooLarge);
    }
}
