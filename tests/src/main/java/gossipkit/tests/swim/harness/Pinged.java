package gossipkit.tests.swim.harness;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.tests.CheckStep;
import gossipkit.tests.RuleBroken;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one Ping that some actions hold.
 *
 * @param target who is pinged
 * @param seq its sequence number
 */
public record Pinged(Peer target, long seq) {

    /**
     * @param rule the rule that demands the Ping
     * @throws RuleBroken unless there is exactly one Ping, to one of the peers
     */
    public static Pinged in(Actions actions, String rule) {
        List<Send> pings = actions.sends(Ping.class);
        if (pings.size() != 1) {
            String found = pings.isEmpty() ? "no Ping" : Wording.ofAll(pings);
            throw CheckStep.lastCall().blame(new RuleBroken(rule, "one Ping from the last call", found));
        }
        Optional<Peer> target = Peer.at(pings.get(0).to());
        if (target.isEmpty()) {
            throw CheckStep.lastCall().blame(new RuleBroken(rule, "a Ping to one of the members", actions.toString()));
        }
        return new Pinged(target.get(), ((Ping) pings.get(0).message()).seq());
    }

    /** Each Ping to one of the peers. */
    public static Stream<Pinged> all(Actions actions) {
        return actions.sends(Ping.class).stream()
                .flatMap(send ->
                        Peer.at(send.to()).map(peer -> new Pinged(peer, ((Ping) send.message()).seq())).stream());
    }

    /** The Ack that answers it. */
    public Ack ack() {
        return target.ack(seq);
    }
}
