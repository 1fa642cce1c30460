package gossipkit.grading.remote.objects;

/** A value cannot be sent between a test and the class under test. That is a limit of the kit, and never a score. */
public final class CannotCross extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CannotCross(String message) {
        super(message, null, false, false);
    }
}
