package gossipkit.tests.broadcast;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.broadcast.harness.Messages.gossip;
import static gossipkit.tests.broadcast.harness.Messages.graft;
import static gossipkit.tests.broadcast.harness.Messages.iHave;

import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.History;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.broadcast.harness.Input.Kind;
import gossipkit.tests.broadcast.harness.Member;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 4: whoever hears of a message that does not come asks for it. */
@Checks(value = "repair", builtIn = true)
public class RepairChecks {

    private static final Duration FIRST_WAIT = BroadcastSettings.defaults().graftTimeout();
    private static final Duration NEXT_WAIT = BroadcastSettings.defaults().retryTimeout();
    private static final Duration MOMENT = Duration.ofMillis(1);

    @Example
    @Check(rules = {"G1", "G2"})
    void whatDoesNotComeIsAskedForAndDelivered() {
        Member member = new Member(2, 3);
        member.hear(2, iHave(gossip(1)));
        member.demandActions("G1.first-wait", Actions.NONE, member.pass(FIRST_WAIT.minus(MOMENT)));
        member.demandActions("G2.a-holder-is-asked", Actions.NONE.send(graft(gossip(1)), 2), member.pass(MOMENT));
        member.demandSpread(2, gossip(1), member.hearNew(2, gossip(1)), 3);
    }

    @Example
    @Check(rules = {"G1", "G2"})
    void theTreeGetsTimeToBringAMessage() {
        Symptoms.demandPatience();
        Member member = new Member(2, 3);
        member.hear(3, iHave(gossip(1)));
        member.demandActions("G2.a-holder-is-asked", Actions.NONE.send(graft(gossip(1)), 3), member.pass(FIRST_WAIT));
    }

    private static Set<Address> asked(Actions found) {
        return found.sent(Graft.class).stream().map(Send::to).collect(Collectors.toSet());
    }

    @Example
    @Check(rules = {"G1", "G2"})
    void ifOneHolderIsSilentTheNextIsAsked() {
        Symptoms.demandNextHolderIsAsked();
        Member member = new Member(2, 3);
        Set<Address> asked = new HashSet<>();
        asked.addAll(asked(member.hear(2, iHave(gossip(1)))));
        asked.addAll(asked(member.hear(3, iHave(gossip(1)))));
        asked.addAll(asked(member.pass(FIRST_WAIT.multipliedBy(4))));
        demand("G2.a-holder-is-asked", !asked.isEmpty(), "a Graft 500 ms (graftTimeout) after the first IHave", "none");
        demand(
                "G2.next-holder-is-asked",
                asked.size() == 2,
                "a Graft to node2 and one to node3, 200 ms (retryTimeout) apart",
                "Grafts to " + member.words().of(asked) + " within 2 s");
    }

    @Example
    @Check(rules = "G2")
    void holdersAreAskedOneByOne() {
        Member member = new Member(2, 3, 4);
        member.hear(2, iHave(gossip(1)));
        member.hear(3, iHave(gossip(1)));
        demandOneGraft(member, FIRST_WAIT, "G2.a-holder-is-asked", "500 ms (graftTimeout) after the first IHave");
        member.demandActions("G2.one-holder-per-wait", Actions.NONE, member.pass(NEXT_WAIT.minus(MOMENT)));
        demandOneGraft(member, MOMENT, "G2.next-holder-is-asked", "200 ms (retryTimeout) after the first Graft");
    }

    private static void demandOneGraft(Member member, Duration time, String ifSilent, String when) {
        Actions found = member.pass(time);
        String clause = found.all().isEmpty() ? ifSilent : "G2.one-holder-per-wait";
        member.demand(clause, found.all().size() == 1, "one Graft " + when, found);
    }

    @Example
    @Check(rules = "G2")
    void whoIsAskedBecomesEager() {
        Member member = new Member(2, 3);
        member.makeLazy(2);
        member.hear(2, iHave(gossip(1)));
        member.demandPeers("G1.links-stay", Set.of(3), Set.of(2));
        boolean wasAsked = !asked(member.pass(FIRST_WAIT)).isEmpty();
        member.demandPeers(wasAsked ? "G2.holder-becomes-eager" : "G2.a-holder-is-asked", Set.of(2, 3), Set.of());
    }

    @Example
    @Check(rules = "G2")
    void nobodyIsAskedForWhatHasCome() {
        Member member = new Member(2, 3);
        member.hear(2, iHave(gossip(1), gossip(2)));
        member.hear(3, gossip(1));
        Actions found = member.pass(FIRST_WAIT);
        boolean needless = found.messages(Graft.class).contains(graft(gossip(1)));
        member.demandActions(
                needless ? "G2.not-after-it-came" : "G2.a-holder-is-asked",
                Actions.NONE.send(graft(gossip(2)), 2),
                found);
    }

    /** The timers of two waits collide if their names drop sign or case, or join the parts of an id without a separator. */
    @Example
    @Check(rules = {"G1", "G2"})
    void similarIdsHaveTheirOwnWaits() {
        List<MessageId> ids = List.of(
                new MessageId(new Address("h", 11), 1),
                new MessageId(new Address("h", 11), -1),
                new MessageId(new Address("H", 11), 1),
                new MessageId(new Address("h1", 1), 1),
                new MessageId(new Address("h", 1), 11));
        Member member = new Member(2, 3);
        ids.forEach(id -> member.hear(2, new IHave(Set.of(id))));

        List<MessageId> asked = member.pass(FIRST_WAIT).messages(Graft.class).stream()
                .map(Graft::id)
                .toList();
        demand("G2.a-holder-is-asked", asked.containsAll(ids), "Grafts for " + ids, "Grafts for " + asked);
    }

    @Example
    @Check(rules = "G3")
    void aMessageThatWasGivenUpIsAskedForAgain() {
        Member member = new Member(2, 3);
        member.hear(2, iHave(gossip(1)));
        boolean wasAsked = !asked(member.pass(FIRST_WAIT.plus(NEXT_WAIT))).isEmpty();
        member.hear(2, iHave(gossip(1)));
        member.demandActions(
                wasAsked ? "G3" : "G2.a-holder-is-asked",
                Actions.NONE.send(graft(gossip(1)), 2),
                member.pass(FIRST_WAIT));
    }

    @Example
    @Check(rules = "G4")
    void aGraftIsAnsweredAndMakesItsSenderEager() {
        Member member = new Member(2, 3);
        member.hear(2, gossip(1));
        member.makeLazy(3);
        Actions found = member.hear(3, graft(gossip(1)));
        member.demandActions("G4.answered-with-the-message", Actions.NONE.send(gossip(1), 3), found);
        member.demandPeers("G4.sender-becomes-eager", Set.of(2, 3), Set.of());
    }

    @Example
    @Check(rules = "G4")
    void aGraftForAnUnknownMessageMakesItsSenderEagerToo() {
        Member member = new Member(2, 3);
        member.makeLazy(3);
        member.demandActions("G4.only-if-remembered", Actions.NONE, member.hear(3, graft(gossip(1))));
        member.demandPeers("G4.sender-becomes-eager", Set.of(2, 3), Set.of());
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"G1", "G2", "G3", "G4"})
    void anyHistoryOfRepairs(@ForAll("histories") List<Input> inputs) {
        History.trial(BroadcastSettings.defaults(), inputs).demandTask(4);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(Kind.I_HAVE, Kind.PASS, Kind.GRAFT, Kind.GOSSIP, Kind.PRUNE, Kind.BROADCAST);
    }
}
