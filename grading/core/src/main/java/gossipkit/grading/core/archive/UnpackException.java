package gossipkit.grading.core.archive;

/** An upload is damaged, or holds too much. The message tells its author what to do. */
public final class UnpackException extends Exception {

    private static final long serialVersionUID = 1L;

    UnpackException(String reason) {
        super(reason);
    }
}
