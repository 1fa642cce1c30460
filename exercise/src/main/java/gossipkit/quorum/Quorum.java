package gossipkit.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.List;

/**
 * One member of a group that agrees on what was broadcast, although some members lie. It is a state machine: its host
 * makes one call at a time, and carries out the actions that each call returns, in any order.
 *
 * <p>No call throws an exception for well-formed arguments. If an argument is null, the call throws {@link
 * NullPointerException} and changes nothing (rule R1).
 */
public interface Quorum {

    /**
     * The application of this member has something to tell the group (B1, B2).
     *
     * @param payload may be empty
     */
    List<QuorumAction> broadcast(Bytes payload);

    /**
     * A message has arrived.
     *
     * @param from its true sender: another member, this member itself, or a stranger
     * @param message what it says, which may be a lie
     */
    List<QuorumAction> handleMessage(Address from, QuorumMessage message);

    /**
     * The authority has withdrawn a certificate (A3).
     *
     * @param serial of that certificate; this member may not have seen it yet
     */
    void revoke(long serial);
}
