package gossipkit.grading.cluster.metrics;

import gossipkit.swim.MemberState;

/**
 * Members that ran, and were suspected or declared dead. Raised by one's own probe or timer, or adopted from another;
 * those raised while the network was split are counted apart, too.
 */
public final class FalseAlarms {

    private final long[] raised = new long[MemberState.values().length];
    private final long[] raisedWhileSplit = new long[MemberState.values().length];
    private final long[] adopted = new long[MemberState.values().length];

    void add(MemberState state, boolean told, boolean split) {
        (told ? adopted : raised)[state.ordinal()]++;
        raisedWhileSplit[state.ordinal()] += split && !told ? 1 : 0;
    }

    /** How often a member came to that by itself. */
    public long raised(MemberState state) {
        return raised[state.ordinal()];
    }

    /** How many of those came while the network was split. */
    public long raisedWhileSplit(MemberState state) {
        return raisedWhileSplit[state.ordinal()];
    }

    /** How often a member believed another that said so. */
    public long adopted(MemberState state) {
        return adopted[state.ordinal()];
    }
}
