package gossipkit.grading.cluster.metrics;

import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Follows which SWIM members know who has come and gone. A false suspicion or death is no lack of news. */
final class NewsKnowledge implements ClusterState.Follower {

    private final ClusterState state;

    /** For each member that is or was gone: who has not believed it to run since it went. */
    private final Map<Integer, BitSet> unawareOfReturn = new HashMap<>();

    NewsKnowledge(ClusterState state) {
        this.state = state;
    }

    @Override
    public void process(long atMillis, int member, ProcessState now) {
        if (!now.takesPart()) {
            BitSet unaware = new BitSet();
            state.members()
                    .filter(who -> !believesRunning(state.belief(who, member)))
                    .forEach(unaware::set);
            unawareOfReturn.put(member, unaware);
        }
    }

    @Override
    public void belief(long atMillis, int who, int about, Belief now) {
        BitSet unaware = unawareOfReturn.get(about);
        if (unaware != null && (believesRunning(now) || !state.process(about).takesPart())) {
            unaware.set(who, !believesRunning(now));
        }
    }

    int membersThatKnowAll() {
        return (int) state.members()
                .filter(who -> state.process(who).takesPart())
                .filter(who -> state.members().allMatch(about -> about == who || knows(who, about)))
                .count();
    }

    private boolean knows(int who, int about) {
        Belief belief = state.belief(who, about);
        if (!state.process(about).takesPart()) {
            return !believesRunning(belief);
        }
        boolean missedReturn =
                unawareOfReturn.containsKey(about) && unawareOfReturn.get(about).get(who);
        return belief != Belief.NOTHING && !missedReturn;
    }

    private static boolean believesRunning(Belief belief) {
        return belief == Belief.ALIVE || belief == Belief.SUSPECT;
    }
}
