package gossipkit.grading.core.base;

/** The user asked for something that cannot be: reported without a stack trace, exit status 2. */
public final class UsageError extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient SourceError error;

    /** @param message what was wrong, where, and what to do */
    public UsageError(String message) {
        this("", message);
    }

    /** @param prefix the file's name with its separator, such as {@code "answers.txt, "} */
    public UsageError(String prefix, String withoutFile) {
        super(prefix + withoutFile);
        this.error = SourceError.of(withoutFile);
    }

    /** @param line 0 if no single line is to blame */
    public UsageError(String file, int line, String what) {
        super(file + (line > 0 ? ", line " + line : "") + ": " + what);
        this.error = new SourceError(file, line, what);
    }

    /**
     * @param message what was wrong, where, and what to do
     * @param cause what the system said
     */
    public UsageError(String message, Throwable cause) {
        super(message, cause);
        this.error = SourceError.of(message);
    }

    /** The message for a caller that names the file itself. */
    public String withoutFile() {
        return error.text();
    }

    public SourceError error() {
        return error.file().isEmpty() ? SourceError.of(getMessage()) : error;
    }
}
