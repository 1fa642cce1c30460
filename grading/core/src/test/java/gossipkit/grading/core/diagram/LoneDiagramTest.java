package gossipkit.grading.core.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.LoneTrace;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SwimWords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The diagram of one member among played peers. */
class LoneDiagramTest {

    private static final Duration NOW = Duration.ZERO;
    private static final Peer SELF = Peer.number(1);
    private static final Peer OTHER = Peer.number(2);

    private final LoneTrace trace = new LoneTrace(
            "node1",
            0,
            "deadRetention " + Duration.ofSeconds(2),
            new SwimWords(),
            address -> Peer.at(address).map(Peer::toString));

    @AfterEach
    void forgetTheRun() {
        Subject.began(null);
    }

    @Test
    void eachCallIsDrawnWithWhatItReturned() {
        pingedBy(OTHER, 7);
        trace.called(NOW, "handleTimer(\"a\")");
        trace.returned(NOW, List.of());
        trace.called(NOW, "handleTimer(\"b\")");
        trace.returned(NOW, List.of(new GossipAction.ScheduleTimer("c", Duration.ofMillis(1_500))));
        trace.arrives(NOW, OTHER.address(), OTHER.ping(8));
        trace.returned(NOW, List.of());

        assertThat(diagram().withoutSeed().text()).isEqualTo("""
                node1 with scripted peers, deadRetention 2000 ms
                      ms  node1       node2
                       0  o<--Ping 7--|
                       0  |--Ack 7--->|
                       0  o           |       handleTimer("a"); returned nothing
                       0  o           |       handleTimer("b"); returned only the timer "c" (1500 ms)
                       0  o<--Ping 8--|       returned nothing""");
        assertThat(diagram().rows())
                .filteredOn(DiagramRow::lastCall)
                .containsExactly(diagram().rows().get(4));
    }

    @Test
    void aMessageFromItselfLooksDifferentFromOneToItself() {
        pingedBy(SELF, 7);

        assertThat(diagram().text().lines().skip(2))
                .containsExactly(
                        "       0  o           receives Ping 7 from its own address",
                        "       0  |           sends Ack 7 to itself");
        assertThat(diagram().rows())
                .filteredOn(DiagramRow::lastCall)
                .containsExactly(diagram().rows().get(0));
    }

    @Test
    void aCallThatThrewHasNotReturnedNothing() {
        trace.called(NOW, "tick()");
        trace.arrives(NOW, OTHER.address(), OTHER.ping(8));

        assertThat(diagram().rows())
                .extracting(DiagramRow::text)
                .containsExactly("tick(); sends nothing", "sends nothing");
    }

    @Test
    void theCallInWhichARunIsAbortedIsNotSaidToSendNothing() {
        trace.called(NOW, "tick()");
        assertThat(abortedRows()).containsExactly("tick()", "the run is aborted here");

        trace.returned(NOW, List.of());
        trace.arrives(NOW, OTHER.address(), OTHER.ping(8));
        assertThat(abortedRows()).containsExactly("tick(); returned nothing", "", "the run is aborted here");
    }

    private static List<String> abortedRows() {
        return Diagram.of(Subject.lastRun().orElseThrow().story().aborted(), Optional.empty())
                .orElseThrow()
                .rows()
                .stream()
                .map(DiagramRow::text)
                .toList();
    }

    @Test
    void fiftyCallsAreDrawnWholeEvenWithMorePeersThanColumns() {
        for (int seq = 1; seq <= 50; seq++) {
            pingedBy(Peer.number(seq + 1), seq);
        }

        assertThat(diagram().rows()).hasSize(100);
        assertThat(diagram().text()).contains("receives Ping 1 from node2", "sends Ack 1 to node2");
    }

    @Test
    void namesThatLookAlikeAreToldApart() {
        List.of(6, 7, 22, 23).forEach(index -> pingedBy(Peer.awkward(index), 1));

        assertThat(diagram().text().lines().skip(1).findFirst().orElseThrow().split(" +"))
                .contains("bb", "bb\\u0020", "\\u00e9", "e\\u0301");
    }

    @Test
    void onANarrowScreenNoWordIsLost() {
        Peer.numbers(2, 5)
                .forEach(peer ->
                        trace.arrives(NOW, peer.address(), Peer.sync(peer.alive(1), peer.dead(2), peer.left(3))));

        assertThat(diagram().text(78).lines()).allMatch(line -> line.length() <= 78);
        assertThat(diagram().text(78).replaceAll("[|\\s]+", " "))
                .contains("node5 ALIVE@1 {life=1}, node5 DEAD@2 {life=2}, node5 LEFT@3 {life=3}");
    }

    private void pingedBy(Peer peer, long seq) {
        trace.arrives(NOW, peer.address(), peer.ping(seq));
        trace.returned(NOW, List.of(new GossipAction.Send(peer.address(), SELF.ack(seq))));
    }

    private static Diagram diagram() {
        return Diagram.of(Subject.lastRun().orElseThrow().story(), Optional.empty())
                .orElseThrow();
    }
}
