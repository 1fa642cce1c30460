package gossipkit.grading.cluster.node;

import gossipkit.net.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/** Limits the rate at which a node accepts incoming datagrams, per peer and in total. */
final class InboundLimit {

    /** About the rate at which each member of a cluster of 1,000 receives datagrams. */
    private static final int PER_SECOND = 1_000;

    private static final int PER_SECOND_OF_PEER = 100;
    private static final int PEERS_MAX = 1_000;

    private final RateLimit total = new RateLimit(PER_SECOND, 2.0 * PER_SECOND, System.nanoTime());
    /** The {@code true} asks for access order, so the peer that has been silent longest is first. */
    private final Map<Address, RateLimit> byPeer = new LinkedHashMap<>(16, 0.75f, true);

    synchronized boolean allows(Address peer, long nowNanos) {
        RateLimit ofPeer = byPeer.computeIfAbsent(
                peer, fresh -> new RateLimit(PER_SECOND_OF_PEER, 2.0 * PER_SECOND_OF_PEER, nowNanos));
        if (byPeer.size() > PEERS_MAX) {
            byPeer.remove(byPeer.keySet().iterator().next());
        }
        return ofPeer.allows(nowNanos) && total.allows(nowNanos);
    }
}
