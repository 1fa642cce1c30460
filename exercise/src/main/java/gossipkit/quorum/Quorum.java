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

    /** The application of this member has a payload, which may be empty, for the group (rules B1, B2). */
    List<QuorumAction> broadcast(Bytes payload);

    /**
     * A message has arrived.
     *
     * @param from its true sender: another member, this member itself, or a stranger
     * @param message what it says, which may be a lie
     */
    List<QuorumAction> handleMessage(Address from, QuorumMessage message);

    /** The authority has withdrawn the certificate with this serial (rule A3). This member may not have seen it yet. */
    void revoke(long serial);
}
