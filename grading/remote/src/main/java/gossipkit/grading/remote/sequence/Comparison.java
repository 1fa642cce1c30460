package gossipkit.grading.remote.sequence;

/**
 * How an implementation has answered a sequence.
 *
 * @param statement the index of the first statement that is not answered as expected, or else of the last
 * @param answer what that call did, such as {@code returns 3}; it may hold text of a submission
 */
public record Comparison(Result result, int statement, String answer) {

    /** The ways in which a comparison can end. */
    public enum Result {
        SAME,
        DIFFERENT,
        /** The call has reached a limit or forbidden code. */
        STOPPED,
        /** Some call of the sequence has ended its process, or the process had to be killed. */
        LOST,
        /** The call was not made, as when the implementation declares its member otherwise. */
        UNKNOWN
    }

    public boolean differs() {
        return result != Result.SAME && result != Result.UNKNOWN;
    }
}
