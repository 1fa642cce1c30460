package gossipkit.grading.junit;

import org.opentest4j.AssertionFailedError;

/**
 * A failed check, as JUnit and Maven see it. Maven prints the stack trace, and then the message again in a summary. So
 * the message is one line, and the stack trace has the explanation.
 */
final class CheckFailure extends AssertionFailedError {

    private static final long serialVersionUID = 1;

    private final String explanation;

    /** The stack trace has only the given line of the learner's code: the grader's own calls would help nobody. */
    CheckFailure(String summary, String explanation, StackTraceElement... place) {
        super(summary);
        this.explanation = explanation;
        setStackTrace(place);
    }

    /** Surefire's XML report treats the text before the first colon as the type. */
    @Override
    public String toString() {
        return getClass().getSimpleName() + ": " + explanation;
    }
}
