package gossipkit.tests.swim.simulation;

import gossipkit.tests.simulation.Picture.Judgement;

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
     * Judges a belief about it, for both the labels of a page and the figures of a run. To suspect a member or to
     * believe it dead is wrong only if it takes part.
     */
    public Judgement judge(Belief belief) {
        if (belief == Belief.SUSPECT || belief == Belief.DEAD) {
            return takesPart() ? Judgement.WRONG : Judgement.RIGHT;
        }
        return agreesWith(belief) ? Judgement.RIGHT : Judgement.OUT_OF_DATE;
    }

    /**
     * Whether that belief about it is final. Of one that nobody can know of, everything is. One that takes part has to
     * be ALIVE; one that has crashed or left may be DEAD, LEFT or unknown: members forget the dead after a while, and
     * tell nobody who joins later of them.
     */
    public boolean agreesWith(Belief belief) {
        return this == OUTSIDE
                || (takesPart() ? belief == Belief.ALIVE : belief != Belief.ALIVE && belief != Belief.SUSPECT);
    }
}
