package gossipkit.grading.cluster.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.SwimTrace;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.Hops;
import gossipkit.tests.swim.simulation.ProcessState;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RunCountTest {

    private static final MemberId ANN = new MemberId("node1");
    private static final MemberId BOB = new MemberId("node2");
    private static final MemberId CAT = new MemberId("node3");

    private final RunCount count = new RunCount(
            new ClusterState(SwimTrace.names(ANN, BOB, CAT), ProcessState.RUNNING),
            1_000,
            new SwimSimulation().words(),
            Optional.empty());
    private long messages;

    @Test
    void newsIsOneHopFurtherFromItsSourceWithEachTeller() {
        tell(10, BOB, ANN);
        changed(10, ANN, BOB, MemberState.ALIVE);
        tell(20, ANN, CAT);
        changed(20, CAT, BOB, MemberState.ALIVE);
        changed(20, CAT, ANN, MemberState.ALIVE);
        Hops.Sum hops = count.end(1_000).swim().orElseThrow().hops();
        assertThat(hops.told()).isEqualTo(3);
        assertThat(hops.sum()).isEqualTo(1 + 2 + 1);
        assertThat(hops.max()).isEqualTo(2);
    }

    @Test
    void whatIsFoundOutByOneselfIsNoHop() {
        tell(10, BOB, ANN);
        called(20, ANN, "tick()");
        changed(20, ANN, CAT, MemberState.SUSPECT);
        tell(30, ANN, BOB);
        changed(30, BOB, CAT, MemberState.SUSPECT);
        Hops.Sum hops = count.end(1_000).swim().orElseThrow().hops();
        assertThat(hops.told()).isOne();
        assertThat(hops.max()).isOne();
    }

    @Test
    void aCrashIsSuspectedDeclaredAndKnown() {
        allKnowAll();
        count.accept(SwimTrace.crashed(100, CAT));
        called(200, ANN, "tick()");
        changed(200, ANN, CAT, MemberState.SUSPECT);
        changed(300, BOB, CAT, MemberState.SUSPECT);
        changed(400, ANN, CAT, MemberState.DEAD);
        changed(500, BOB, CAT, MemberState.DEAD);
        Counts counts = count.end(1_000);
        assertThat(counts.detections())
                .containsExactly(new Detection(
                        "node3",
                        100,
                        OptionalLong.of(200),
                        OptionalLong.of(400),
                        OptionalLong.of(500),
                        OptionalLong.empty()));
        assertThat(counts.agreements())
                .extracting(Agreement::agreedMillis)
                .containsExactly(OptionalLong.of(50), OptionalLong.of(500));
        assertThat(counts.swim().orElseThrow().falseAlarms().raised(MemberState.SUSPECT))
                .isZero();
    }

    @Test
    void aSuspicionThatIsOlderThanTheCrashCountsFromTheCrashOn() {
        allKnowAll();
        called(80, ANN, "tick()");
        changed(80, ANN, CAT, MemberState.SUSPECT);
        count.accept(SwimTrace.crashed(100, CAT));
        changed(400, ANN, CAT, MemberState.DEAD);
        Detection crash = count.end(1_000).detections().get(0);
        assertThat(crash.suspectedAt()).hasValue(100);
        assertThat(crash.declaredAt()).hasValue(400);
    }

    @Test
    void aSuspicionThatIsTakenBackAfterTheCrashDoesNotCount() {
        allKnowAll();
        called(80, ANN, "tick()");
        changed(80, ANN, CAT, MemberState.SUSPECT);
        count.accept(SwimTrace.crashed(100, CAT));
        changed(150, ANN, CAT, MemberState.ALIVE);
        changed(300, BOB, CAT, MemberState.SUSPECT);
        changed(400, BOB, CAT, MemberState.DEAD);
        assertThat(count.end(1_000).detections().getFirst().suspectedAt()).hasValue(300);
    }

    @Test
    void aFalseSuspicionIsNoLackOfNewsButAMissedRestartIs() {
        allKnowAll();
        count.accept(SwimTrace.crashed(100, CAT));
        changed(200, ANN, CAT, MemberState.DEAD);
        changed(200, BOB, CAT, MemberState.DEAD);
        changed(300, ANN, BOB, MemberState.SUSPECT);
        assertThat(count.end(400).swim().orElseThrow().informed()).isEqualTo(2);

        count.accept(SwimTrace.noted(500, Optional.of(CAT), "restart"));
        changed(600, ANN, CAT, MemberState.ALIVE);
        assertThat(count.end(1_000).swim().orElseThrow().informed()).isOne();
    }

    @Test
    void aMemberThatStartsAgainIsNoLongerMissing() {
        allKnowAll();
        count.accept(SwimTrace.crashed(100, CAT));
        count.accept(SwimTrace.noted(100, Optional.of(CAT), "restart"));
        changed(400, ANN, CAT, MemberState.DEAD);
        Detection crash = count.end(1_000).detections().get(0);
        assertThat(crash.restartedAt()).hasValue(100);
        assertThat(crash.declaredAt()).isEmpty();
    }

    @Test
    void doubtsAboutAMemberThatRunsAreFalse() {
        allKnowAll();
        called(200, ANN, "tick()");
        changed(200, ANN, CAT, MemberState.SUSPECT);
        tell(300, ANN, BOB);
        changed(300, BOB, CAT, MemberState.SUSPECT);
        count.accept(SwimTrace.noted(400, Optional.empty(), "partition node3"));
        called(500, ANN, "handleTimer(\"x\")");
        changed(500, ANN, CAT, MemberState.DEAD);
        Counts counts = count.end(1_000);
        FalseAlarms alarms = counts.swim().orElseThrow().falseAlarms();
        assertThat(alarms.raised(MemberState.SUSPECT)).isOne();
        assertThat(alarms.raisedWhileSplit(MemberState.SUSPECT)).isZero();
        assertThat(alarms.adopted(MemberState.SUSPECT)).isOne();
        assertThat(alarms.raisedWhileSplit(MemberState.DEAD)).isOne();
        assertThat(counts.rounds().get(0).doubts()).containsExactly(new Round.Doubt("node3", 1, 1));
    }

    @Test
    void whoeverLeavesNeedNotBeRightNorAlive() {
        allKnowAll();
        called(200, CAT, "leave()");
        changed(300, ANN, CAT, MemberState.LEFT);
        changed(310, BOB, CAT, MemberState.LEFT);
        Counts counts = count.end(1_000);
        assertThat(counts.rounds().get(0).up()).isEqualTo(2);
        assertThat(counts.rounds().get(0).informed()).isEqualTo(2);
        assertThat(counts.agreements().get(1).agreedMillis()).hasValue(310);
        assertThat(counts.detections()).isEmpty();
    }

    @Test
    void nobodyHasToFindOutAboutWhoeverLeftBeforeItsProcessEnded() {
        allKnowAll();
        called(200, CAT, "leave()");
        count.accept(SwimTrace.crashed(300, CAT));
        assertThat(count.end(1_000).detections()).isEmpty();
    }

    @Test
    void newsSpreadsFromTheLastTimeThatAMemberCameOrWent() {
        allKnowAll();
        count.accept(SwimTrace.crashed(100, CAT));
        changed(400, ANN, CAT, MemberState.DEAD);
        assertThat(count.allKnow()).isFalse();
        changed(500, BOB, CAT, MemberState.DEAD);
        Spread spread = count.end(1_000).spread();
        assertThat(spread.millisTo(50)).hasValue(300);
        assertThat(spread.millisTo(100)).hasValue(400);
    }

    @Test
    void whoeverIsAloneAgreesFromTheStart() {
        RunCount alone = new RunCount(
                new ClusterState(SwimTrace.names(ANN), ProcessState.RUNNING),
                1_000,
                new SwimSimulation().words(),
                Optional.empty());
        assertThat(alone.end(1_000).agreements().get(0).agreedMillis()).hasValue(0);
    }

    @Test
    void everyRoundHasItsOwnMessages() {
        tell(1_000, ANN, BOB);
        tell(1_001, ANN, BOB);
        send(2_500, ANN, BOB);
        count.accept(new TraceEvent.Lost(2_500, messages, "loss"));
        Counts counts = count.end(2_700);
        assertThat(counts.rounds()).extracting(Round::sent).containsExactly(1L, 1L, 1L);
        assertThat(counts.rounds()).extracting(Round::lost).containsExactly(0L, 0L, 1L);
        assertThat(counts.rounds()).extracting(Round::endMillis).containsExactly(1_000L, 2_000L, 2_700L);
        assertThat(counts.traffic().sent().get("Gossip").messages()).isEqualTo(3);
        assertThat(counts.traffic().lost()).containsEntry("loss", 1L);
    }

    private void allKnowAll() {
        tell(50, ANN, BOB);
        for (MemberId who : List.of(ANN, BOB, CAT)) {
            for (MemberId about : List.of(ANN, BOB, CAT)) {
                if (who != about) {
                    changed(50, who, about, MemberState.ALIVE);
                }
            }
        }
    }

    private void tell(long atMillis, MemberId from, MemberId to) {
        send(atMillis, from, to);
        count.accept(new TraceEvent.Arrived(atMillis, messages));
    }

    private void send(long atMillis, MemberId from, MemberId to) {
        messages++;
        count.accept(SwimTrace.sent(atMillis, messages, from, Optional.of(to), new GossipMessage.Gossip(List.of())));
    }

    private void called(long atMillis, MemberId who, String call) {
        count.accept(SwimTrace.called(atMillis, who, call));
    }

    private void changed(long atMillis, MemberId who, MemberId about, MemberState state) {
        count.accept(SwimTrace.changed(atMillis, who, about, Optional.empty(), state));
    }
}
