package gossipkit.grading.remote.wire;

/**
 * What goes over the pipe. The grader sends {@link #LOAD} once and then frames of calls; each frame is answered by one
 * frame with a result for each call, in order, how many steps they took, the {@code Observations}, and what the submission printed meanwhile.
 */
public final class Protocol {

    /** Both sides must speak the same version. */
    public static final int VERSION = 13;

    /** No request and no answer is longer. */
    public static final int FRAME_BYTES_MAX = 16 << 20;

    /** The first byte of what a host says: its version, once, before anything else. */
    public static final int HELLO = 0;
    /** An answer. */
    public static final int ANSWER = 1;
    /** Where a call is that has not returned for a while; the answer may still come. */
    public static final int STUCK = 2;
    /** The same for a call that waits instead of computing. */
    public static final int WAITING = 3;

    /**
     * The first byte of a request. The interface follows, the parameters of the constructor, the
     * name of the class, and all class files.
     */
    public static final int LOAD = 0;
    /** Calls, until the frame ends. */
    public static final int CALLS = 1;

    /** Asks for the {@code Coverage} since it was last asked for. */
    public static final int COVERAGE = 2;

    /** How a result begins: a value follows. */
    public static final int RETURNED = 0;
    /** What was thrown follows. */
    public static final int THREW = 1;

    /** The call was stopped, since it took too many steps or was about to block; the reason follows. */
    public static final int ENDLESS = 2;

    /** A call: none of the objects made so far is called again. It has no arguments and no result. */
    public static final int END_RUN = 0;

    /** The constructor. */
    public static final int NEW = 1;

    /** What a collection that was returned earlier holds now. */
    public static final int READ_AGAIN = 2;

    /** A caller empties a collection that was returned earlier. */
    public static final int CLEAR = 3;

    /** What {@code Branches.turn} takes follows. It has no result. */
    public static final int TURN = 4;

    /** The constructor, for a member that sees sets and maps in the other order. */
    public static final int NEW_IN_OTHER_ORDER = 5;

    /** Asks for the {@code Footprint} of an object. */
    public static final int FOOTPRINT = 6;

    /** With a boolean: whether later calls are stopped early in known endless loops. It has no answer. */
    public static final int CUT_SHORT = 7;

    /** Forgets the known endless loops. It has no answer. */
    public static final int FORGET_LOOPS = 8;

    /** Asks which fields of an object have changed, and is answered with a list of lines. */
    public static final int CHANGED_FIELDS = 9;

    /** The first method of the {@link Contract}; the others follow. */
    public static final int FIRST_METHOD = 10;

    private Protocol() {}
}
