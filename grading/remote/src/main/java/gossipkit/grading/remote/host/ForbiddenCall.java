package gossipkit.grading.remote.host;

/**
 * A submission has reached forbidden code, which the gate had replaced with a trap. Its {@link SubmissionLoader}
 * remembers that, so catching this error does not help.
 */
public final class ForbiddenCall extends Error {

    /** The start of the message if a test, not the submission, reaches a trap in a library or a given class. */
    public static final String BY_TEST = "the test has called code that submissions can call too, which ";

    private static final long serialVersionUID = 1L;

    /** The message names the line, what it does, why that is forbidden, and what to do instead. */
    public ForbiddenCall(String message) {
        super(message, null, false, false);
    }

    /** Called by a trap, which throws the result: a ForbiddenCall only if the submission is to blame. */
    public static Error reached(String reason) {
        SubmissionLine line = SubmissionLine.running().orElse(null);
        if (line == null) {
            return new AssertionError(BY_TEST + reason);
        }
        String message = line + ": " + reason;
        if (Branches.isAnyTurned()) {
            // The kit has forced a condition the other way, so the submission is not to blame.
            return new AssertionError(message);
        }
        line.submission().reachedForbidden(message);
        Steps.spendAll();
        return new ForbiddenCall(message);
    }
}
