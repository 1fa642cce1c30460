package gossipkit.exercise.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumMessage;
import java.time.InstantSource;
import java.util.List;

/** Answers every call, and does nothing. */
public final class QuorumMember implements Quorum {

    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {}

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        return List.of();
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        return List.of();
    }

    @Override
    public void revoke(long serial) {}
}
