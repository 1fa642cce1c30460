package gossipkit.tests.broadcast;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.broadcast.harness.Messages.PRUNE;
import static gossipkit.tests.broadcast.harness.Messages.gossip;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.BroadcastCluster;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.History;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.broadcast.harness.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 1: what one member says, all hear once. */
@Checks(value = "delivery", builtIn = true)
public class DeliveryChecks {

    private static final Bytes HELLO = Bytes.of((byte) 1);
    private static final Bytes AGAIN = Bytes.of((byte) 2);
    private static final int LIVES = 30;
    private static final int MESSAGES_OF_A_LIFE = 100;

    @Example
    @Check(rules = {"B2", "B3"})
    void inALineOfThreeAllHearWhatEachOneSays() {
        BroadcastCluster cluster = new BroadcastCluster("B3.comes-to-rest", Graph.line(3));
        for (int speaker = 1; speaker <= 3; speaker++) {
            cluster.broadcastAlone(speaker);
            cluster.demandHeard("B3");
        }
    }

    @Example
    @Check(rules = "B3")
    void aNewMessageGoesToAllButItsSender() {
        Member member = new Member(2, 3, 4);
        member.demandSpread(2, gossip(1), 3, 4);
    }

    @Example
    @Check(rules = {"B1", "B3"})
    void theSpeakerHearsItselfAndAnEmptyPayloadIsAMessage() {
        Member member = new Member(2, 3);
        Gossip said = said(member, Bytes.of());
        demandEqual(
                "B1.own-address",
                "the origin of the id",
                Member.address(Member.SELF),
                said.id().origin());
    }

    /** Says something, and looks at all that the call returned. */
    private static Gossip said(Member member, Bytes payload) {
        Actions found = member.broadcast(payload);
        List<Deliver> delivered = found.delivered();
        String clause = delivered.isEmpty() ? "B3.delivered" : "B3.nothing-else";
        member.demand(clause, delivered.size() == 1, "one Deliver of the new message", found);
        Gossip said = new Gossip(delivered.get(0).id(), payload);
        member.demandSpread(Member.SELF, said, found, 2, 3);
        return said;
    }

    @Example
    @Check(rules = "B2")
    void aMessageIsKnownByItsWholeId() {
        Member member = new Member(2, 3);
        MessageId first = gossip(1).id();
        MessageId otherNumber = new MessageId(first.origin(), 1L + (1L << 32));
        MessageId otherOrigin = new MessageId(Member.address(4), first.number());
        for (MessageId id : List.of(first, otherNumber, otherOrigin)) {
            Gossip news = new Gossip(id, HELLO);
            Actions found = member.hear(2, news);
            boolean isNew = id.equals(first) || !found.delivered().isEmpty();
            String expected = "a Deliver of " + member.words().withId(id) + ", which is not "
                    + member.words().withId(first);
            member.demand("B2.unknown-id-is-new", isNew, expected, found);
            member.demandSpread(2, news, found, 3);
        }
    }

    @Example
    @Check(rules = {"B1", "B3"})
    void equalPayloadsAreTwoMessages() {
        Member member = new Member(2, 3);
        MessageId first = said(member, HELLO).id();
        MessageId second = said(member, HELLO).id();
        demand("B1.new-number", !first.equals(second), "another id for the second message", "the same");
    }

    @Example
    @Check(rules = {"B1", "B3"})
    void aRestartedMemberTakesNewNumbers() {
        Symptoms.demandNumbersDoNotBeginAgain();
        Member member = new Member(2, 3);
        MessageId before = said(member, HELLO).id();
        member.restart(2, 3);
        MessageId after = said(member, AGAIN).id();
        demand(
                "B1.new-after-restart",
                !before.equals(after),
                "an id that the old process has not used",
                "the id of its first message");
    }

    /** 3,000 numbers of 64 bits: two are equal with a probability below 3000² / 2^65. */
    @Example
    @Check(rules = "B1", falseAlarm = 3e-13)
    void noneOfThreeThousandNumbersComesTwice() {
        Member member = new Member();
        Set<MessageId> used = new HashSet<>();
        for (int life = 0; life < LIVES; life++) {
            for (int i = 0; i < MESSAGES_OF_A_LIFE; i++) {
                List<Deliver> delivered = member.broadcast(HELLO).delivered();

                demand("B3.delivered", !delivered.isEmpty(), "a Deliver of the new message", "none");
                demand("B3.nothing-else", delivered.size() == 1, "one Deliver", delivered.size());
                MessageId id = delivered.get(0).id();
                demand(
                        "B1.new-number",
                        used.add(id),
                        "a new id for each message",
                        member.words().withId(id) + " for the second time");
            }
            member.restart();
        }
    }

    @Example
    @Check(rules = "D1")
    void equalCallsGiveEqualActions() {
        List<List<List<?>>> runs = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            Member member = new Member(4, 2, 3);
            member.broadcast(HELLO);
            member.hear(3, gossip(1));
            member.broadcast(AGAIN);
            runs.add(member.returned());
        }
        demand(
                "B3.delivered",
                !runs.get(0).get(runs.get(0).size() - 1).isEmpty(),
                "a Deliver of the new message",
                "no action");
        demandEqual("D1", "actions of a second member with the same random numbers", runs.get(0), runs.get(1));
    }

    @Example
    @Check(rules = {"R1", "B3"})
    void nullIsRefusedAndChangesNothing() {
        Member member = new Member(2, 3);
        member.demandRefused("peerUp(null)", protocol -> protocol.peerUp(null));
        member.demandRefused("broadcast(null)", protocol -> protocol.broadcast(null));
        member.demandRefused("handleMessage(null, Prune)", protocol -> protocol.handleMessage(null, PRUNE));
        member.demandRefused("handleMessage(null, Gossip)", protocol -> protocol.handleMessage(null, gossip(1)));
        member.demandRefused("handleMessage(node2, null)", protocol -> protocol.handleMessage(Member.address(2), null));
        member.demandSpread(2, gossip(1), 3);
    }

    @Property(tries = 10)
    @Check(
            rules = {"B2", "B3"},
            direct = true)
    void inAnyTreeAllHearWhatAnybodySays(
            @ForAll("parents") List<Integer> parents, @ForAll("speakers") List<Integer> speakers) {
        Graph tree = new Graph(parents, List.of(), List.of());
        BroadcastCluster cluster = new BroadcastCluster("B3.comes-to-rest", tree);
        speakers.stream().filter(speaker -> speaker <= tree.members()).forEach(cluster::broadcast);
        cluster.rest();
        cluster.demandHeard("B3");
    }

    @Provide
    Arbitrary<List<Integer>> parents() {
        return Arbitraries.integers().between(0, 6).list().ofMinSize(1).ofMaxSize(7);
    }

    @Provide
    Arbitrary<List<Integer>> speakers() {
        return Arbitraries.integers().between(1, 8).list().ofMinSize(1).ofMaxSize(8);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"B1", "B3"})
    void anyHistoryOfMessages(@ForAll("histories") List<Input> inputs) {
        History.trial(BroadcastSettings.defaults(), inputs).demandTask(1);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(Input.Kind.BROADCAST, Input.Kind.GOSSIP);
    }
}
