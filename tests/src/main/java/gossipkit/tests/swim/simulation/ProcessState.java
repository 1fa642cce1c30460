package gossipkit.tests.swim.simulation;

/** What is true of a member's process, whatever others believe. The page's scripts know these by their order. */
public enum ProcessState {
    /** Since it started, it has sent nothing, and nobody has asked it as a seed. */
    OUTSIDE,
    /** It takes part. */
    RUNNING,
    /** It takes part, but is stalled. */
    PAUSED,
    /** It is gone. */
    CRASHED,
    /** It said that it leaves; whether its process has ended since makes no difference. */
    LEFT;

    /** Whether it is a member that others should hold alive. */
    public boolean takesPart() {
        return this == RUNNING || this == PAUSED;
    }

    /**
     * Whether that belief about it is right. Of one that nobody can know of, everything is. One that takes part has to
     * be ALIVE; one that has crashed or left may be DEAD, LEFT or unknown: members forget the dead after a while, and
     * tell nobody who joins later of them.
     */
    public boolean agreesWith(Belief belief) {
        return this == OUTSIDE
                || (takesPart() ? belief == Belief.ALIVE : belief != Belief.ALIVE && belief != Belief.SUSPECT);
    }
}
