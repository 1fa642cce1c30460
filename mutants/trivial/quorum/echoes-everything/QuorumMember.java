package gossipkit.exercise.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Refuses to broadcast. Echoes and delivers whatever is proposed, and keeps nothing. */
public final class QuorumMember implements Quorum {

    private final Group group;
    private final Certificate own;

    public QuorumMember(Group group, Certificate own, Authority authority, InstantSource clock) {
        this.group = group;
        this.own = own;
    }

    @Override
    public List<QuorumAction> broadcast(Bytes payload) {
        return List.of(new Refuse());
    }

    @Override
    public List<QuorumAction> handleMessage(Address from, QuorumMessage message) {
        List<QuorumAction> actions = new ArrayList<>();
        if (message.kind() == Kind.PROPOSE) {
            QuorumMessage echo = new QuorumMessage(Kind.ECHO, message.slot(), message.payload(), own);
            group.members().forEach(member -> actions.add(new Send(member, echo)));
            actions.add(new Deliver(message.slot(), message.payload()));
        }
        return actions;
    }

    @Override
    public void revoke(long serial) {}
}
