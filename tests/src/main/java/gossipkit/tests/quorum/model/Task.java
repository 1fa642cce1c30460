package gossipkit.tests.quorum.model;

/** The numbers of the "quorum" tasks that a history of one member can test. */
public final class Task {

    /** Not a real task: stands for a crash that no later task causes. It fails only rule R1 of the task "echo". */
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
