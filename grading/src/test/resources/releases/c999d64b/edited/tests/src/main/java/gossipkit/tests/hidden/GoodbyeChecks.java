package gossipkit.tests.hidden;

import static gossipkit.tests.Rule.L1;
import static gossipkit.tests.harness.Demands.demand;

import gossipkit.sim.Step;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Item;
import gossipkit.tests.Rule;
import gossipkit.tests.harness.Invariants;
import gossipkit.tests.harness.Peer;
import gossipkit.tests.harness.RuleInvariant;
import gossipkit.tests.harness.SoloMember;
import java.util.List;
import net.jqwik.api.Example;

@Checks(Item.LEAVE)
public class GoodbyeChecks {

    @Example
    @Check(
            rules = {L1, Rule.L2},
            essential = true,
            hints = {"Has it left already?", "Look at the first line of leave.", "A member leaves once (L1)."})
    void aSecondGoodbyeIsSilent() {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        member.leave();
        demandNone(L1, member.leave().receivers(Gossip.class));
    }

    private static void demandNone(Rule rule, List<String> receivers) {
        demand(rule, receivers.isEmpty(), "no Gossip", receivers);
    }

    static RuleInvariant goodbyes(List<Step> seen) {
        return Invariants.watching(step -> {
            if (step.call() == Step.Call.LEAVE) {
                seen.add(step);
            }
        });
    }
}
