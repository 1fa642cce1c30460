package gossipkit.tests.broadcast;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.broadcast.harness.Messages.PRUNE;
import static gossipkit.tests.broadcast.harness.Messages.gossip;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.Scripts;
import gossipkit.tests.broadcast.harness.Actions;
import gossipkit.tests.broadcast.harness.BroadcastCluster;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.History;
import gossipkit.tests.broadcast.harness.Input;
import gossipkit.tests.broadcast.harness.Input.Kind;
import gossipkit.tests.broadcast.harness.Member;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 2: copies that nobody needs turn a flood into a tree. */
@Checks(value = "tree", builtIn = true)
public class TreeChecks {

    @Example
    @Check(rules = {"F2", "F3", "F4"})
    void amongFourTheFirstBroadcastCostsNinePayloadsAndTheSecondThree() {
        BroadcastCluster cluster = BroadcastCluster.beforeRepair("F4.comes-to-rest", Graph.complete(4));
        demandEqual("F2", "Gossips of the first broadcast", 9L, cluster.broadcastAlone(1));
        demandEqual("F4", "Gossips of the second broadcast", 3L, cluster.broadcastAlone(1));
        cluster.demandHeard("F1");
    }

    @Example
    @Check(rules = {"B2", "B4"})
    void whoSendsADuplicateIsTold() {
        Member member = new Member(2, 3);
        Actions first = member.hear(2, gossip(1));
        member.demand("B3.delivered", first.delivered().size() == 1, "one Deliver of m1", first);
        Actions second = member.hear(3, gossip(1));
        CheckStep duplicate = CheckStep.lastCall();
        boolean isLazy = member.protocol().lazyPeers().contains(Member.address(3));
        boolean isTold = second.receivers(Prune.class).contains(Member.address(3));
        duplicate.judge(() -> demandNoSymptom(
                "B4.sender-gets-prune",
                !isTold && (isLazy || hasStoppedSending(member, first)),
                "Prune to node3, which is lazy now",
                "no Prune to node3"));
        Symptoms.demandBothEndsAreCut();
    }

    /** Shows that node3 is lazy even if lazyPeers() is wrong. */
    private static boolean hasStoppedSending(Member member, Actions first) {
        return first.receivers(Gossip.class).contains(Member.address(3))
                && !member.hear(2, gossip(2)).receivers(Gossip.class).contains(Member.address(3));
    }

    @Example
    @Check(rules = "B4")
    void aDuplicateMakesALinkLazyAndIsNotPassedOn() {
        Member member = new Member(2, 3, 4);
        member.hear(2, gossip(1));
        member.demandPruned(3, gossip(1));
        member.demandPeers("B4.sender-becomes-lazy", Set.of(2, 4), Set.of(3));
    }

    @Example
    @Check(rules = "B4")
    void aLazyPeerThatSendsADuplicateIsToldToo() {
        Member member = new Member(2, 3);
        member.hear(2, gossip(1));
        member.hear(3, PRUNE);
        member.demandPruned(3, gossip(1));
    }

    @Example
    @Check(rules = "B5")
    void aPruneMakesItsSenderLazy() {
        Member member = new Member(2, 3);
        Actions found = member.hear(2, PRUNE);
        member.demandActions("B5.no-answer", Actions.NONE, found);
        member.demandPeers("B5.sender-becomes-lazy", Set.of(3), Set.of(2));
    }

    @Example
    @Check(rules = "B2")
    void whoBringsANewMessageIsEagerAgain() {
        Member member = new Member(2, 3);
        member.hear(2, PRUNE);
        member.hear(2, gossip(1));
        member.demandPeers("B2.sender-becomes-eager", Set.of(2, 3), Set.of());
    }

    @Property(tries = 12)
    @Check(rules = "F2", direct = true)
    void theFirstBroadcastCostsWhatAFloodCosts(@ForAll("graphs") Graph graph) {
        BroadcastCluster.beforeRepair("F4.comes-to-rest", graph).demandFlood("F2", 1);
    }

    @Property(tries = 12)
    @Check(
            rules = {"F3", "F4"},
            direct = true)
    void anyClusterBecomesATree(@ForAll("graphs") Graph graph, @ForAll("speakers") List<Integer> speakers) {
        BroadcastCluster cluster = BroadcastCluster.beforeRepair("F4.comes-to-rest", graph);
        cluster.broadcastAlone(1);
        cluster.demandTree("F3", cluster.partOf(1));
        speakers.stream().filter(speaker -> speaker <= graph.members()).forEach(speaker -> {
            cluster.demandLeanBroadcast("F4", speaker);
            cluster.demandHeard("F1");
        });
        cluster.demandTree("F3", cluster.partOf(1));
    }

    @Provide
    Arbitrary<Graph> graphs() {
        return Graph.any();
    }

    @Provide
    Arbitrary<List<Integer>> speakers() {
        return Arbitraries.integers().between(1, 8).list().ofMinSize(1).ofMaxSize(6);
    }

    @Property(tries = Scripts.TRIES)
    @Check(rules = {"B2", "B4", "B5"})
    void anyHistoryOfLinks(@ForAll("histories") List<Input> inputs) {
        History.trial(BroadcastSettings.defaults(), inputs).demandTask(2);
    }

    @Provide
    Arbitrary<List<Input>> histories() {
        return Input.histories(Kind.GOSSIP, Kind.PRUNE, Kind.BROADCAST);
    }
}
