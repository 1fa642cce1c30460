package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Peer;
import org.apiguardian.api.API;

/** The kinds of message, for properties that hold for each. */
@API(status = INTERNAL)
public enum Kind {
    GOSSIP,
    SYNC,
    SYNC_REQUEST,
    PING,
    ACK,
    PING_REQ;

    private static final long SEQ = 900;

    /** Such a message from node2, with those claims. A PingReq is for node3, and an Ack answers no Ping. */
    GossipMessage with(MemberUpdate... claims) {
        return switch (this) {
            case GOSSIP -> Peer.gossip(claims);
            case SYNC -> Peer.sync(claims);
            case SYNC_REQUEST -> NODE2.syncRequest(claims);
            case PING -> NODE2.ping(SEQ, claims);
            case ACK -> NODE2.ack(SEQ, claims);
            case PING_REQ -> NODE2.pingReq(SEQ, NODE3, claims);
        };
    }
}
