package gossipkit.tests.quorum.model;

/** The numbers of the tasks that one member's histories are about. */
public final class Task {

    /** No task of its own: a crash that no later task causes. It costs only rule R1 of "echo". */
    public static final int ROBUST = 0;

    public static final int PROPOSE = 1;
    public static final int ECHO = 2;
    public static final int READY = 3;
    public static final int DELIVER = 4;
    public static final int ADMIT = 5;
    public static final int LAPSE = 6;
    public static final int FLOOD = 7;

    private Task() {}
}
