package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.expectAck;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.Wording;
import java.util.List;
import org.apiguardian.api.API;

/** The kinds of message, for properties that hold for each. */
@API(status = INTERNAL)
public enum Kind {
    GOSSIP,
    SYNC,
    SYNC_REQUEST,
    PING,
    /** It answers no Ping. */
    ACK,
    /** It is for node3. */
    PING_REQ,
    PING_REQ_FOR_A_STRANGER,
    ACK_OF_A_PROBE,
    ACK_OF_A_RELAYED_PING;

    /** Who has sent a message, and what node1 has returned. */
    record Exchange(Peer sender, Actions answer) {}

    private static final long SEQ = 900;
    private static final int TASK_OF_ACKS = 3;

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
            expect("the receivers of a Sync", answer.receivers(Sync.class))
                    .isEqualTo(List.of(Wording.receiver(peer.address())));
        } else if (this == PING_REQ) {
            expect("the receivers of a Ping", answer.receivers(Ping.class)).isEqualTo(List.of(scene.node3.toString()));
        } else if (this == PING || this == ACK_OF_A_RELAYED_PING) {
            expectAck(answer, peer, (this == PING ? NODE1 : scene.node3).ack(SEQ));
        }
    }

    private Actions earlierPing(Scene scene, Peer requester) {
        if (!scene.member.needsTask(TASK_OF_ACKS)) {
            return Actions.NONE;
        }
        return switch (this) {
            case ACK_OF_A_PROBE -> scene.nextTick();
            case ACK_OF_A_RELAYED_PING -> PING_REQ.send(scene, requester).answer();
            default -> Actions.NONE;
        };
    }
}
