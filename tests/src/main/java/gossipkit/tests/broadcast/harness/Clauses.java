package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.net.Address;
import java.util.List;

/** Names the clause of the lab "broadcast" that a call breaks, once its actions are known to be wrong. */
final class Clauses {

    private Clauses() {}

    /** @param from the peer that sent the new message, or the member itself for a broadcast */
    static String ofNewMessage(Address from, Actions expected, Actions found) {
        Deliver expectedDelivery = expected.delivered().get(0);
        Gossip message = new Gossip(expectedDelivery.id(), expectedDelivery.payload());
        List<Address> receivers = found.receivers(Gossip.class);
        if (found.delivered().size() != 1) {
            return found.delivered().isEmpty() ? "B3.delivered" : "B3.nothing-else";
        } else if (!found.delivered().contains(expectedDelivery)
                || !found.messages(Gossip.class).stream().allMatch(message::equals)) {
            return "B3.unchanged";
        } else if (receivers.contains(from) && !from.equals(Member.address(Member.SELF))) {
            return "B3.not-back-to-the-sender";
        } else if (!receivers.containsAll(expected.receivers(Gossip.class))) {
            return "B3.to-every-eager-peer";
        } else if (receivers.size() > expected.sent(Gossip.class).size()) {
            return "B3.only-to-eager-peers";
        }
        return found.sent(IHave.class).isEmpty() ? "B3.nothing-else" : "A1.on-time";
    }

    static String ofDuplicate(Address from, Actions found) {
        if (!found.delivered().isEmpty() || !found.sent(Gossip.class).isEmpty()) {
            return "B4.not-new-again";
        }
        return found.all().contains(new Send(from, new Prune())) ? "B4.only-one-prune" : "B4.sender-gets-prune";
    }
}
