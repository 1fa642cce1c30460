package gossipkit.grading.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.SwimTrace;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordingTest {

    private final MemberId node2 = new MemberId("node2");
    private final MemberId node10 = new MemberId("node10");
    private final MemberId node3 = new MemberId("node3");

    @Test
    void whoeverIsNamedTakesPartInTheOrderOfNumbers() {
        Trace trace = new Trace("a header");
        trace.add(SwimTrace.sent(1, 1, node10, Optional.of(node2), new GossipMessage.Gossip(List.of())));
        trace.add(SwimTrace.changed(2, node2, node3, Optional.empty(), MemberState.ALIVE));

        Recording<?> recording = Recording.of(new SwimSimulation(), trace);

        assertThat(recording.members()).isEqualTo(SwimTrace.names(node2, node3, node10));
        assertThat(recording.lastMillis()).isEqualTo(2);
        assertThat(recording.events()).hasSize(2);
    }

    @Test
    void whatIsRecordedIsWhatIsCounted() throws Ungradable {
        SwimSimulation lab = new SwimSimulation();
        ClusterRunner<?> runner = ClusterRunner.of(
                List.of(new Subjects().load("solution")), Scenario.of(lab, List.of()), ClusterRunner.guard(50));
        Recording<?> recording = runner.startRecording();
        ClusterRun run = runner.run(now -> {});
        assertThat(recording.events().stream().filter(TraceEvent.Sent.class::isInstance))
                .hasSize((int) run.counts().traffic().all().messages());
    }

    @Test
    void aRoundIsTheProbeIntervalThatTheHeaderTells() {
        SwimSimulation lab = new SwimSimulation();
        assertThat(lab.roundOf("5 members, seed 1, default settings")).hasSeconds(1);
        assertThat(lab.roundOf("5 members, probeInterval PT0.25S, fanout 2")).hasMillis(250);
        assertThat(lab.roundOf("probeInterval PTnever")).hasSeconds(1);
    }

    @Test
    void aBeginningThatIsNoLongerKnownIsSaid() {
        Trace trace = new Trace("a header", 1);
        trace.add(SwimTrace.crashed(2, node2));
        assertThat(Recording.notes(trace)).containsExactly("a header");

        trace.add(SwimTrace.crashed(3, node3));
        assertThat(Recording.notes(trace)).hasSize(2).last().asString().contains("The first 1 events");
    }
}
