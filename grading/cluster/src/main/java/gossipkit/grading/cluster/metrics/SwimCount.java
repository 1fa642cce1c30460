package gossipkit.grading.cluster.metrics;

import gossipkit.grading.cluster.metrics.Round.Doubt;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import java.util.Comparator;
import java.util.List;

/** Counts what only SWIM members do. */
final class SwimCount {

    private final ClusterState state;
    private final Detections detections;
    private final NewsKnowledge news;
    private final FalseAlarms falseAlarms = new FalseAlarms();

    SwimCount(ClusterState state) {
        this.state = state;
        detections = new Detections(state, (who, about) -> true, member -> state.wrongAbout(member) == 0);
        state.follow(detections);
        news = new NewsKnowledge(state);
        state.follow(news);
    }

    /** @param split whether the network is split now */
    void see(TraceEvent event, boolean split) {
        FailureAlarm.of(event, state).ifPresent(alarm -> {
            if (alarm.isFalse()) {
                boolean first = state.believers(alarm.about(), Belief.of(alarm.state())) <= 1;
                falseAlarms.add(event.atMillis(), alarm, first, split);
            } else if (alarm.state() == MemberState.SUSPECT
                    && state.process(alarm.who()).takesPart()) {
                // A suspicion in the slow pool is no belief of the process, but it is the crash being noticed.
                detections.suspect(event.atMillis(), alarm.who(), alarm.about());
            }
        });
    }

    /** Who is not believed alive by all, most doubted first. */
    List<Doubt> doubts() {
        return state.members()
                .filter(member -> state.wrongAbout(member) > 0)
                .mapToObj(member -> new Doubt(
                        Nodes.name(member + 1),
                        state.believers(member, Belief.SUSPECT),
                        state.believers(member, Belief.DEAD)))
                .filter(doubt -> doubt.suspecting() + doubt.burying() > 0)
                .sorted(Comparator.comparingInt((Doubt doubt) -> -doubt.suspecting() - doubt.burying()))
                .toList();
    }

    SwimCounts end() {
        return new SwimCounts(detections.all(), state.hops().sum(), falseAlarms, news.membersThatKnowAll());
    }
}
