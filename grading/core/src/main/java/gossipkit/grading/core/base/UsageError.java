package gossipkit.grading.core.base;

/** The user asked for something that cannot be: reported without a stack trace, exit status 2. */
public final class UsageError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param message what was wrong, where, and what to do */
    public UsageError(String message) {
        super(message);
    }

    /**
     * @param message what was wrong, where, and what to do
     * @param cause what the system said
     */
    public UsageError(String message, Throwable cause) {
        super(message, cause);
    }
}
