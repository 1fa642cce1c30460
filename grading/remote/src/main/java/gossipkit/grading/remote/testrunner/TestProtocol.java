package gossipkit.grading.remote.testrunner;

/**
 * What goes over the pipe, in frames. The grader sends {@link #LOAD} once, and then {@link #FIND} and {@link #RUN} again
 * and again; each is answered by one frame. While a test runs, it sends a {@link #CALL} for each call on a member. The
 * grader answers with whether the test may go on, and if so with the result.
 */
public final class TestProtocol {

    /** The first byte of a request: the seed and the tests' classes follow. The answer is empty. */
    public static final int LOAD = 0;

    /** The name of a class follows. The answer lists each {@link TestMethod} of it. */
    public static final int FIND = 1;

    /** Whether sets have the other order, how many rows may fail, the id of a test, and those of the tests before it. */
    public static final int RUN = 2;

    /** The {@link LinkedClasses} that the tests of an imported lab run on from now on. The answer is empty. */
    public static final int SUBJECT = 3;

    /** A list of {@link CheckRequest} follows. The grader acknowledges each {@link CheckProgress}, until an empty frame comes. */
    public static final int CHECK = 4;

    /** Whether to record the calls of traced checks from now on. The answer lists the sequences since the last request. */
    public static final int RECORD = 5;

    /** Sequences and their {@code PlaySettings} follow. The answer lists a {@code Playback} for each. */
    public static final int OBSERVE = 6;

    /** Sequences and their {@code PlaySettings} follow. The answer lists a {@code Comparison} for the first, or more. */
    public static final int COMPARE = 7;

    /** The names of classes follow. The answer lists the test methods that the engines find in them. */
    public static final int LIST = 8;

    /**
     * The first byte of an answer to {@link #RUN}: the test held. A message, a file and a line follow each kind. Then
     * comes each failed row: its id, and the same four values.
     */
    public static final int PASSED = 0;

    /** It threw. */
    public static final int FAILED = 1;

    /** It was skipped or aborted, or there was nothing in it to run. */
    public static final int NOT_RUN = 2;

    /** No answer yet, but a call as {@code gossipkit.grading.remote.host} reads it. */
    public static final int CALL = 3;

    /** It reached a {@link Trap}. */
    public static final int TRAPPED = 4;

    /** An implementation in the process of the tests has reached a limit. */
    public static final int STOPPED = 5;

    /** The message of {@link #STOPPED}. */
    public static final String TOO_MANY_STEPS = "the test was stopped: it took too many steps or calls";

    private TestProtocol() {}
}
