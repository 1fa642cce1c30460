package gossipkit.grading.cluster.metrics;

import gossipkit.grading.cluster.metrics.Round.Doubt;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Change;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import java.util.Comparator;
import java.util.List;

/** Counts what only SWIM members do. */
final class SwimCount {

    private final ClusterState state;
    private final Detections detections;
    private final FalseAlarms falseAlarms = new FalseAlarms();

    SwimCount(ClusterState state) {
        this.state = state;
        detections = new Detections(state);
        state.follow(detections);
    }

    /** @param split whether the network is split now */
    void see(TraceEvent event, boolean split) {
        Change.of(event).ifPresent(change -> {
            int about = state.numberOf(change.about().value());
            MemberState after = change.after();
            boolean alarm = after == MemberState.SUSPECT || after == MemberState.DEAD;
            if (alarm && about != ClusterState.NOBODY && state.process(about).takesPart()) {
                falseAlarms.add(after, state.hops().teller() != ClusterState.NOBODY, split);
            }
        });
    }

    /** Who is not believed alive by all, most doubted first. */
    List<Doubt> doubts() {
        return state.members()
                .filter(member -> state.wrongAbout(member) > 0)
                .mapToObj(member -> new Doubt(
                        "node" + (member + 1),
                        state.believers(member, Belief.SUSPECT),
                        state.believers(member, Belief.DEAD)))
                .filter(doubt -> doubt.suspecting() + doubt.burying() > 0)
                .sorted(Comparator.comparingInt((Doubt doubt) -> -doubt.suspecting() - doubt.burying()))
                .toList();
    }

    SwimCounts end() {
        return new SwimCounts(detections.all(), state.hops().sum(), falseAlarms);
    }
}
