package gossipkit.grading.core.process;

/** This process is about to end, as after Ctrl-C. A worker that dies now says nothing about its job. */
public final class StoppedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public StoppedException() {
        super("the kit was stopped");
    }
}
