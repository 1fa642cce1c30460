package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.expectAck;
import static gossipkit.tests.swim.page.Steps.names;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.Tasks;
import java.util.EnumSet;
import java.util.List;
import org.apiguardian.api.API;

/** The kinds of message, for properties that hold for each. */
@API(status = INTERNAL)
public enum Kind {
    GOSSIP(1, "a Gossip"),
    SYNC(1, "a Sync"),
    SYNC_REQUEST(1, "a SyncRequest"),
    PING(Tasks.PING_ACK, "a Ping"),
    /** It answers no Ping. */
    ACK(Tasks.SUSPICION, "an Ack"),
    /** It is for node3. */
    PING_REQ(Tasks.PING_ACK, "a PingReq"),
    PING_REQ_FOR_A_STRANGER(Tasks.PING_ACK, "a PingReq"),
    ACK_OF_A_PROBE(Tasks.SUSPICION, "an Ack"),
    ACK_OF_A_RELAYED_PING(Tasks.PING_ACK, "an Ack");

    /** Who has sent a message, and what node1 has returned. */
    record Exchange(Peer sender, Actions answer) {}

    private static final long SEQ = 900;

    /** The task in which the learner writes all that node1 does with it. */
    final int task;

    final String words;

    Kind(int task, String words) {
        this.task = task;
        this.words = words;
    }

    /** One kind for each type of message that needs no later task. None of them lets time pass. */
    static List<Kind> carriersUpTo(int lastTask) {
        return EnumSet.range(GOSSIP, PING_REQ).stream()
                .filter(kind -> kind.task <= lastTask)
                .toList();
    }

    /** Such a message with those claims arrives from that peer, or from the member that node1 has pinged for it. */
    Exchange send(Scene scene, Peer peer, MemberUpdate... claims) {
        Pinged ping = Pinged.all(earlierPing(scene, peer)).findFirst().orElse(new Pinged(peer, SEQ));
        GossipMessage message = switch (this) {
            case GOSSIP -> Peer.gossip(claims);
            case SYNC -> Peer.sync(claims);
            case SYNC_REQUEST -> peer.syncRequest(claims);
            case PING -> peer.ping(SEQ, claims);
            case PING_REQ -> peer.pingReq(SEQ, scene.node3, claims);
            case PING_REQ_FOR_A_STRANGER -> peer.pingReq(SEQ, scene.peer(39), claims);
            case ACK, ACK_OF_A_PROBE, ACK_OF_A_RELAYED_PING -> ping.target().ack(ping.seq(), claims);
        };
        return new Exchange(ping.target(), scene.receive(ping.target(), message));
    }

    /** Fails unless node1 has sent what such a message always gets, whatever its claims are. */
    void expectUsualAnswer(Scene scene, Peer peer, Actions answer) {
        if (this == SYNC_REQUEST) {
            List<String> receivers = answer.receivers(Sync.class);
            Runnable toSender =
                    () -> expect("the receivers of a Sync", receivers).isEqualTo(names(List.of(peer)));
            if (receivers.size() == 1) {
                Statement.ADDRESS_OF_SYNC.judge(toSender);
            } else {
                toSender.run();
            }
        } else if (this == PING_REQ) {
            expect("the receivers of a Ping", answer.receivers(Ping.class)).isEqualTo(List.of(scene.node3.toString()));
        } else if (this == PING || this == ACK_OF_A_RELAYED_PING) {
            expectAck(answer, peer, (this == PING ? NODE1 : scene.node3).ack(SEQ));
        }
    }

    private Actions earlierPing(Scene scene, Peer requester) {
        if (!scene.member.needsTask(Tasks.PING_ACK)) {
            return Actions.NONE;
        }
        return switch (this) {
            case ACK_OF_A_PROBE -> scene.nextTick();
            case ACK_OF_A_RELAYED_PING -> PING_REQ.send(scene, requester).answer();
            default -> Actions.NONE;
        };
    }
}
