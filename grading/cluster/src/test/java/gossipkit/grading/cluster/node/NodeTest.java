package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.PacketReader;
import gossipkit.grading.cluster.memberlist.PacketWriter;
import gossipkit.net.Address;
import gossipkit.sim.ProtocolFactory;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.Proxy;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("ci")
class NodeTest {

    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    @Test
    void aMemberJoinsChangesItsTagsAndLeaves() throws Exception {
        try (TestNode a = new TestNode("a");
                TestNode b = new TestNode("b", a.address())) {
            a.awaitReport("b: ALIVE, new");
            b.awaitReport("a: ALIVE, new");
            assertThat(a.node().view().member(B).orElseThrow().metadata()).isEqualTo(Map.of("role", "b"));
            assertThat(a.node().view().leader()).contains(A);
            b.node().leave();
            a.awaitReport("b: ALIVE -> LEFT, it said so");
            assertThat(a.node().view().alive()).extracting("id").containsExactly(A);
        }
    }

    @Test
    @SuppressWarnings("try")
    void aMemberThatIsGoneIsSuspectedAndThenDead() throws Exception {
        try (TestNode a = new TestNode("a")) {
            try (TestNode b = new TestNode("b", a.address())) {
                a.awaitReport("b: ALIVE, new");
            }
            a.awaitReport("b: ALIVE -> SUSPECT, no Ack for a period");
            a.awaitReport("b: SUSPECT -> DEAD, it did not refute in time");
        }
    }

    @Test
    void aMemberThatWasCutOffRefutes() throws Exception {
        try (TestNode a = new TestNode("a");
                TestNode b = new TestNode("b", a.address())) {
            a.awaitReport("b: ALIVE, new");
            b.node().cut(Set.of(a.address()));
            a.awaitReport("b: ALIVE -> SUSPECT");
            b.node().cut(Set.of());
            a.awaitReport("b: SUSPECT -> ALIVE, it refuted");
            assertThat(b.node().counts().refutations()).isPositive();
        }
    }

    @Test
    void membersWithALabelAndAKeyJoinAndGossip() throws Exception {
        Envelope envelope = new Envelope("blue", Optional.of(Encryption.of("MTIzNDU2Nzg5MDEyMzQ1Ng==")));
        try (TestNode a = new TestNode("a", TestNode.REFERENCE, envelope);
                TestNode b = new TestNode("b", TestNode.REFERENCE, envelope, a.address())) {
            a.awaitReport("b: ALIVE, new");
            b.awaitReport("a: ALIVE, new");
            b.node().leave();
            a.awaitReport("b: ALIVE -> LEFT");
        }
    }

    @Test
    void aClassThatReturnsNullForItsMembersIsToldSo() throws Exception {
        ProtocolFactory returningNull =
                (id, address, config, random, clock) -> (MembershipProtocol) Proxy.newProxyInstance(
                        MembershipProtocol.class.getClassLoader(),
                        new Class<?>[] {MembershipProtocol.class},
                        (proxy, method, arguments) -> null);
        try (TestNode a = new TestNode("a", returningNull, Envelope.PLAIN)) {
            assertThat(a.awaitReport("failed: ")).contains("allMembers()", "returned null");
        }
    }

    @Test
    void nonsenseIsCountedAndHarmsNobody() throws Exception {
        try (TestNode a = new TestNode("a");
                DatagramSocket somebody = new DatagramSocket()) {
            byte[] nonsense = {99, 1, 2, 3};
            byte[] ping = new PacketWriter(Envelope.PLAIN)
                    .datagrams(List.of(new Packet.Ping(7, "a", Optional.empty())))
                    .get(0);
            somebody.send(new DatagramPacket(
                    new byte[] {7, 5},
                    2,
                    InetAddress.getLoopbackAddress(),
                    a.address().port()));
            somebody.send(new DatagramPacket(
                    nonsense, 4, InetAddress.getLoopbackAddress(), a.address().port()));
            somebody.send(new DatagramPacket(
                    ping,
                    ping.length,
                    InetAddress.getLoopbackAddress(),
                    a.address().port()));
            DatagramPacket answer = new DatagramPacket(new byte[1_400], 1_400);
            somebody.receive(answer);
            assertThat(new PacketReader(Envelope.PLAIN).datagram(Arrays.copyOf(answer.getData(), answer.getLength())))
                    .contains(new Packet.Ack(7));
            assertThat(a.node().counts().refused()).containsEntry("malformed", 1L);
        }
    }

    @Test
    void whoeverSendsTooMuchIsNotRead() throws Exception {
        try (TestNode a = new TestNode("a");
                DatagramSocket flooder = new DatagramSocket()) {
            byte[] ping = new PacketWriter(Envelope.PLAIN)
                    .datagrams(List.of(new Packet.Ping(7, "a", Optional.empty())))
                    .get(0);
            DatagramPacket datagram = new DatagramPacket(
                    ping,
                    ping.length,
                    InetAddress.getLoopbackAddress(),
                    a.address().port());
            while (!a.node().counts().refused().containsKey("limited in")) {
                flooder.send(datagram);
            }
            assertThat(a.node().counts().received().get("Ping")).isGreaterThanOrEqualTo(200);
        }
    }

    @Test
    void aFloodIsHeldBack() throws Exception {
        try (DatagramSocket victim = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            Address there = new Address("127.0.0.1", victim.getLocalPort());
            Send ping = new Send(there, new Ping(1, A, List.of()));
            try (TestNode flooder =
                    new TestNode("a", TestNode.ticking(() -> Collections.nCopies(5_000, ping)), Envelope.PLAIN)) {
                DatagramPacket datagram = new DatagramPacket(new byte[1_400], 1_400);
                victim.receive(datagram);
                while (!flooder.node().counts().refused().containsKey("limited out")) {
                    victim.receive(datagram);
                }
                assertThat(flooder.node().counts().sent().get("Ping")).isLessThan(1_000);
            }
        }
    }

    @Test
    void aClassThatThrowsIsReportedAndNotCalledAgain() throws Exception {
        ProtocolFactory throwing = TestNode.ticking(() -> {
            throw new IllegalStateException("out of cake");
        });
        try (TestNode a = new TestNode("a", throwing, Envelope.PLAIN)) {
            a.awaitReport("failed: ");
            assertThat(a.node().failure().orElseThrow().found()).contains("tick()", "out of cake");
        }
    }
}
