package gossipkit.grading.core.archive;

/** A submitted archive is damaged or exceeds a limit. The message tells the learner what to do. */
public final class UnpackException extends Exception {

    private static final long serialVersionUID = 1L;

    UnpackException(String reason) {
        super(reason);
    }
}
