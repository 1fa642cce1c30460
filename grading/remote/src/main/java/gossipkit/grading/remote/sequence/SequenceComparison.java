package gossipkit.grading.remote.sequence;

/**
 * Whether an implementation gave the expected results for a {@link Sequence} of calls.
 *
 * @param statement the index of the first statement with an unexpected result, or else of the last statement
 * @param answer what that call did, such as {@code returns 3}; it may hold text of a submission
 */
public record SequenceComparison(Result result, int statement, String answer) {

    public enum Result {
        SAME,
        DIFFERENT,
        /** The call has reached a limit or forbidden code. */
        STOPPED,
        /** Some call of the sequence has ended its process, or the process had to be killed. */
        LOST,
        /** The call could not be compared, as when the implementation declares the method differently. */
        UNKNOWN
    }

    public boolean differs() {
        return result != Result.SAME && result != Result.UNKNOWN;
    }
}
