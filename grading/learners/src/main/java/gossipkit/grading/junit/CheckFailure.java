package gossipkit.grading.junit;

import org.opentest4j.AssertionFailedError;

/**
 * The failure of a red test. Maven prints its stack trace, and then its message again in a summary. So the message is
 * one line, and the stack trace has the explanation.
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

    /** Surefire's XML takes all before the first colon for the type. */
    @Override
    public String toString() {
        return getClass().getSimpleName() + ": " + explanation;
    }
}
