package gossipkit.grading.core.process;

/** Thrown when the kit is shutting down, as after Ctrl-C. A worker that dies now must not count as a failed job. */
public final class StoppedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StoppedException() {
        super("the kit was stopped");
    }
}
