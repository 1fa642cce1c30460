package gossipkit.broadcast;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.List;
import java.util.Set;

/**
 * One member's part in a broadcast. Its host makes one call at a time, and carries out the actions that it returns, in
 * their order.
 *
 * <p>No call throws an exception for well-formed arguments, whatever comes in whatever order. If an argument is null,
 * the call throws {@link NullPointerException} and changes nothing (rule R1). What a call has returned never changes
 * later (R2).
 */
public interface BroadcastProtocol {

    /**
     * There is a link to that member now (P1).
     *
     * @param peer where it receives messages; this member's own address changes nothing
     */
    List<BroadcastAction> peerUp(Address peer);

    /**
     * That member is gone, or the link to it (P1, P3).
     *
     * @param peer where it received messages; it need not be a peer
     */
    List<BroadcastAction> peerDown(Address peer);

    /**
     * The application says something to the whole cluster (B1, B3).
     *
     * @param payload what it says; may be empty
     */
    List<BroadcastAction> broadcast(Bytes payload);

    /**
     * A message arrives (B2 to B5, G1, G4).
     *
     * @param from who sent it, which may be no peer (P2)
     * @param message what was sent
     */
    List<BroadcastAction> handleMessage(Address from, BroadcastMessage message);

    /**
     * A timer runs out (A1, G2, G3).
     *
     * @param name what {@link BroadcastAction.ScheduleTimer} called it; an unknown name does nothing
     */
    List<BroadcastAction> handleTimer(String name);

    /** The peers that are sent payloads (P1). Changes nothing. */
    Set<Address> eagerPeers();

    /** The peers that are sent ids only (P1). Changes nothing. */
    Set<Address> lazyPeers();
}
