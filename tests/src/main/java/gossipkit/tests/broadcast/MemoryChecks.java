package gossipkit.tests.broadcast;

import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.graft;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.History;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.broadcast.harness.Input.Kind;
import gossipkit.tests.broadcast.harness.Member;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 6: the newest messages are remembered, and no others. */
@Checks(value = "memory", builtIn = true)
public class MemoryChecks {

    private static final BroadcastSettings TWO = BroadcastSettings.defaults().withMaxRemembered(2);

    @Example
    @Check(rules = "M1")
    void aForgottenMessageIsNewAgainAndARememberedOneIsNot() {
        Member member = new Member(TWO, 2);
        member.hear(2, gossip(1));
        member.demandPruned(2, gossip(1));
        member.hear(2, gossip(2));
        member.hear(2, gossip(3));
        member.demandActions("M1.oldest-is-forgotten", Actions.NONE.deliver(gossip(1)), member.hearNew(2, gossip(1)));
    }

    @Example
    @Check(rules = "M1")
    void nothingRenewsAMessage() {
        Member member = new Member(TWO, 2);
        member.hear(2, gossip(1));
        member.hear(2, gossip(2));
        member.hear(2, gossip(1));
        member.demandActions(
                "M1.newest-are-remembered", Actions.NONE.send(gossip(1), 2), member.hear(2, graft(gossip(1))));
        member.hear(2, gossip(3));
        member.demandActions("M1.oldest-is-forgotten", Actions.NONE, member.hear(2, graft(gossip(1))));
    }

    @Example
    @Check(rules = "M1")
    void onesOwnMessagesCountToo() {
        Member member = new Member(TWO, 2);
        member.hear(2, gossip(1));
        member.broadcast(Bytes.of());
        Actions second = member.broadcast(Bytes.of());
        member.demandActions("M1.oldest-is-forgotten", Actions.NONE, member.hear(2, graft(gossip(1))));
        member.demand("B3.delivered", second.delivered().size() == 1, "one Deliver of the new message", second);
        Deliver own = second.delivered().get(0);
        Gossip said = new Gossip(own.id(), own.payload());
        member.demandActions("M1.newest-are-remembered", Actions.NONE.send(said, 2), member.hear(2, graft(said)));
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = "M1")
    void anyHistoryWithLittleMemory(@ForAll("histories") List<Input> inputs) {
        History.trial(TWO, inputs).demandTask(6);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(Kind.GOSSIP, Kind.GRAFT, Kind.BROADCAST);
    }
}
