package gossipkit.tests.swim;

import static gossipkit.tests.swim.PingAckChecks.demandRefused;
import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/** Task 8: what a member says about itself reaches the others, often enough and no more often. */
@Checks("metadata_propagation")
public class MetadataPropagationChecks {

    /** Also for a member whose ticks send nothing but the Ping: what else they send is a later task. */
    private static final int TICKS_FOR_ALL_NEWS = 150;

    /** So many more ticks show that the news has ended. */
    private static final int QUIET_TICKS = 5;

    @Property(tries = 10)
    @Check(rules = "K1")
    void metadataReachesAnotherMember(@ForAll @AlphaChars @StringLength(min = 1, max = 3) String value) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 2));
        Actions actions = member.updateMetadata("role", value);
        demandEqual("K1", "Gossip to", List.of("node2"), actions.receivers(Gossip.class));
        // Begun last, so that a failure shows what node2 does with the news.
        SoloMember other = SoloMember.start(Peer.number(2), GossipConfig.defaults());
        actions.messages(Gossip.class).forEach(gossip -> other.receive(member.self(), gossip));
        demandEqual(
                "K1", "what node2 knows of node1:", Optional.of(Map.of("role", value)), other.metadata(member.self()));
    }

    @Property(tries = 20)
    @Check(rules = "K1")
    void eachUpdateIsStoredAndRaisesTheIncarnation(
            @ForAll @Size(min = 1, max = 6) List<@IntRange(max = 3) Integer> updates) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        Map<String, String> expected = new TreeMap<>();
        for (int update : updates) {
            // Two keys with two values each, so that one replaces the other, or comes again.
            String key = "key" + update / 2;
            String value = "value" + update % 2;
            expected.put(key, value);
            member.advance(Duration.ofMillis(1));
            long raised = member.incarnation() + 1;
            Actions actions = member.updateMetadata(key, value);
            Peer self = member.self();
            Member own = new Member(self.id(), MemberState.ALIVE, raised, self.address(), expected, member.clock());
            demandEqual(
                    "K1", "what node1 holds of itself after updateMetadata:", Optional.of(own), member.belief(self));
            demandEqual("K1", "metadata(node1)", Optional.of(expected), member.metadata(self));
            demand(
                    "K1",
                    actions.claimsAbout(self).contains(own.toUpdate()),
                    Wording.of(own) + " in a message",
                    actions);
        }
        Actions asked = member.bootstrap(List.of(Peer.number(2).address()));
        demandEqual(
                "K1",
                "claims about node1 in a SyncRequest",
                member.ownClaim().stream().toList(),
                asked.claimsAbout(member.self()));
    }

    @Property(tries = 15)
    @Check(rules = "K1")
    void metadataOutlivesARefutation(
            @ForAll @IntRange(min = 1, max = 3) int pairs, @ForAll @IntRange(max = 3) int above) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        Map<String, String> metadata = new TreeMap<>();
        for (int pair = 1; pair <= pairs; pair++) {
            metadata.put("key" + pair, "value");
            member.updateMetadata("key" + pair, "value");
        }
        Peer self = member.self();
        long claimed = member.incarnation() + above;
        Actions actions = member.receive(Peer.number(2), Peer.gossip(self.suspect(claimed)));
        MemberUpdate refutation = new MemberUpdate(self.id(), MemberState.ALIVE, claimed + 1, self.address(), metadata);
        demandEqual("K1", "what node1 holds of itself after a refutation:", Optional.of(refutation), member.ownClaim());
        demand("K1", actions.claimsAbout(self).contains(refutation), Wording.of(refutation) + " in a message", actions);
    }

    @Example
    @Check(rules = "R1")
    void nullIsNeitherMetadataNorATimer() {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 4));
        member.updateMetadata("role", "leader");
        member.quieten();
        List<Member> before = member.allMembers();
        demandRefused(member, "updateMetadata(null, …)", protocol -> protocol.updateMetadata(null, "value"));
        demandRefused(member, "updateMetadata(…, null)", protocol -> protocol.updateMetadata("key", null));
        demandRefused(member, "handleTimer(null)", protocol -> protocol.handleTimer(null));
        demandEqual("R1", "members after the calls with null, as before", before, member.allMembers());
        Actions tick = member.answeredTick();
        demand("R1", tick.claimsAbout(member.self()).isEmpty(), "no news about node1 after the calls with null", tick);
    }

    @Property(tries = 14)
    @Check(rules = "G2")
    void anUpdateIsSentAsOftenAsTheClusterIsLarge(
            @ForAll @IntRange(min = 2, max = 12) int others, @ForAll boolean pinged) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, others + 1));
        Actions actions = member.updateMetadata("role", "leader");
        Peer asker = Peer.number(2);
        for (int tick = 0; tick < 3 * Active.sizeFactor(others) + QUIET_TICKS; tick++) {
            actions = actions.and(member.answeredTick());
            if (pinged) {
                actions = actions.and(member.receive(asker, asker.ping(tick)));
            }
        }
        demandSends(member.self(), actions, others);
    }

    @Property(tries = 10)
    @Check(rules = "G2")
    void whatDoesNotFitStaysQueued(
            @ForAll @IntRange(min = 1, max = 3) int maxPiggyback, @ForAll @IntRange(min = 4, max = 12) int others) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withMaxPiggyback(maxPiggyback));
        Actions actions = member.learns(Peer.numbers(2, others + 1)).and(allNews(member));
        for (Peer peer : Peer.numbers(2, others + 1)) {
            demandSends(peer, actions, others);
        }
    }

    @Property(tries = 12)
    @Check(rules = {"G2", "G1"})
    void aNewerClaimReplacesTheOlderAndStartsAfresh(
            @ForAll @IntRange(min = 2, max = 9) int others, @ForAll @IntRange(max = 2) int ticksBetween) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, others + 1));
        Peer self = member.self();
        member.updateMetadata("role", "follower");
        member.answeredTicks(ticksBetween);
        Actions announced = member.updateMetadata("role", "leader");
        long newest = member.incarnation();
        Actions actions = announced.and(allNews(member));
        List<Long> incarnations = actions.transmissionsAbout(self).stream()
                .map(MemberUpdate::incarnation)
                .distinct()
                .toList();
        demandEqual(
                "G1",
                "incarnations of node1 in messages after its second updateMetadata:",
                List.of(newest),
                incarnations);
        demandSends(self, actions, others);

        Peer other = Peer.number(2);
        member.receive(other, Peer.gossip(other.alive(1)));
        member.answeredTicks(ticksBetween);
        Actions heard = member.receive(other, Peer.gossip(other.alive(2)));
        demandSends(other, heard.and(allNews(member)), others);
    }

    @Property(tries = 10)
    @Check(rules = "G2")
    void nothingIsSpentWithoutAReceiver(
            @ForAll @IntRange(max = 12) int lonelyTicks,
            @ForAll @IntRange(min = 1, max = 3) int updates,
            @ForAll boolean refuted) {
        SoloMember member = SoloMember.start();
        Peer self = member.self();
        for (int update = 0; update < updates; update++) {
            if (refuted) {
                // Nothing goes to the own address.
                member.receive(self, self.ping(update, member.accusation()));
                member.receive(self, Peer.gossip(member.accusation()));
                member.receive(self, self.ping(update));
            } else {
                member.updateMetadata("role", "leader" + update);
            }
        }
        member.answeredTicks(lonelyTicks);
        Actions actions = member.learns(Peer.numbers(2, 2)).and(allNews(member));
        demandSends(self, actions, 1);
    }

    @Property(tries = 7)
    @Check(rules = "G2")
    void whatIsRetiredStaysRetired(@ForAll @IntRange(min = 3, max = 15) int joiners) {
        SoloMember member =
                SoloMember.start(GossipConfig.defaults().withMaxPiggyback(1).withSuspicionMultiplier(200));
        MemberUpdate suspicion = Peer.number(4).suspect(0);
        member.receive(Peer.number(2), Peer.gossip(suspicion));
        member.settledAmong(Peer.numbers(2, 3));
        Actions small = member.updateMetadata("role", "leader").and(allNews(member));
        demandSends(member.self(), small, 3);
        member.learns(Peer.numbers(5, 4 + joiners));
        Actions grown = allNews(member);
        demand(
                "G2",
                grown.transmissionsAbout(member.self()).isEmpty(),
                "no more messages with the news of node1, which has been sent often enough",
                Wording.list(grown.transmissionsAbout(member.self()), Wording::of));
        List<Gossip> repeated = grown.messages(Gossip.class).stream()
                .filter(gossip -> gossip.updates().contains(suspicion))
                .toList();
        demand(
                "G2",
                repeated.isEmpty(),
                "no more Gossip with " + Wording.of(suspicion) + ", which has been sent often enough",
                Wording.list(repeated, Wording::of));
    }

    /** Periods in which everybody answers, until the news has ended. */
    private static Actions allNews(SoloMember member) {
        return member.quieten().and(member.answeredTicks(QUIET_TICKS));
    }

    private static void demandSends(Peer about, Actions actions, int others) {
        demandEqual(
                "G2",
                "in a cluster of " + (others + 1) + ", messages that carry the news of " + about + ":",
                3 * Active.sizeFactor(others),
                actions.transmissionsAbout(about).size());
    }

    @Property(tries = 15)
    @Check(rules = "M2")
    void aNewerClaimBringsItsAddressAndMetadata(@ForAll @IntRange(min = 1, max = 5) int incarnation) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 3));
        Peer moved = new Peer(Peer.number(3).id(), Peer.number(33).address());
        MemberUpdate claim = new MemberUpdate(
                moved.id(), MemberState.ALIVE, incarnation, moved.address(), Map.of("rack", "r" + incarnation));
        member.receive(Peer.number(2), Peer.gossip(claim));
        demandEqual(
                "M2",
                "what node1 holds of node3:",
                Optional.of(claim),
                member.belief(moved).map(Member::toUpdate));
        demandEqual("M2", "metadata(node3)", Optional.of(claim.metadata()), member.metadata(moved));
        Actions ticks = member.answeredTicks(6);
        demand("M2", !ticks.to(moved).isEmpty(), "messages to the new address of node3", ticks);
        demand("M2", ticks.to(Peer.number(3)).isEmpty(), "no message to the old address of node3", ticks);
    }

    @Example
    @Check(rules = "R2")
    void whatIsHandedOutIsNobodyElses() {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        member.updateMetadata("role", "leader");
        List<Member> before = member.allMembers();
        demandEqual("R2", "members in allMembers():", 4, before.size());
        spoil(member.protocol()::allMembers);
        spoil(member.protocol()::aliveMembers);
        spoil(() -> List.of(member.protocol().metadata(member.self().id()).orElse(Map.of())));
        demandEqual("R2", "members after a caller has changed the list that it got:", before, member.allMembers());
        List<Member> handedOut = member.protocol().allMembers();
        List<Member> handedOutThen = List.copyOf(handedOut);
        List<GossipAction> returned = member.protocol().updateMetadata("role", "follower");
        List<GossipAction> returnedThen = List.copyOf(returned);
        member.updateMetadata("zone", "a");
        member.receive(
                Peer.number(2),
                Peer.gossip(Peer.number(4).alive(1), Peer.number(7).alive(0)));
        member.answeredTicks(2);
        demandEqual("R2", "members in allMembers():", 5, member.allMembers().size());
        demandEqual("R2", "a list of members handed out earlier:", handedOutThen, handedOut);
        demandEqual("R2", "a list of actions returned earlier:", returnedThen, returned);
        spoil(() -> returned);
        demandEqual("R2", "members in allMembers():", 5, member.allMembers().size());
        demand("R2", member.answeredTick().sends().size() >= 1, "a Ping in the next tick", "nothing");
    }

    /** What a careless caller does; a refusal is right as well. */
    private static void spoil(Supplier<? extends Collection<?>> handedOut) {
        try {
            handedOut.get().clear();
        } catch (UnsupportedOperationException refused) {
            return;
        }
    }

    /**
     * Each of the informed sends 15 copies to random ones of 15 others, before the cluster is quiet. Given u
     * members are missed by all copies of the other 16 - u with probability ((15 - u) / 15)^(15 x (16 - u)) at most,
     * and there are (15 choose u) ways to choose them. Summed over u from 2 to 12 that is 9.4e-12; at u = 1 it is
     * 3e-6.
     */
    @Property(tries = 2)
    @Check(
            rules = {"G2", "K1"},
            falseAlarm = 9.4e-12)
    void metadataSpreadsThroughTheCluster(@ForAll @IntRange(max = 1000) int seed) {
        int members = 16;
        Cluster cluster = new Cluster(Cluster.calm(members, seed));
        cluster.introduceAll().runUntilQuiet().act(running -> running.updateMetadata(1, "role", "leader"));
        cluster.runUntilQuiet();
        long informed = IntStream.rangeClosed(1, members)
                .filter(viewer ->
                        cluster.belief(viewer, 1).map(Member::metadata).equals(Optional.of(Map.of("role", "leader"))))
                .count();
        cluster.demandOf(
                1, "G2", informed >= members - 1, "the news at 15 of 16 members at least", informed + " members");
    }

    @Property(tries = 10)
    @Check(rules = "G2")
    void theLastSendIsTheLast(@ForAll @IntRange(min = 3, max = 12) int joiners) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 3));
        Actions sends = sentNews(member, 3 * Active.sizeFactor(2));
        demandSends(member.self(), sends, 2);
        // The update may be retired already, or be news again because the cluster grows before its turn.
        member.learns(Peer.numbers(4, 3 + joiners));
        Actions more = pinged(member, 3).and(allNews(member));
        if (!more.transmissionsAbout(member.self()).isEmpty()) {
            demandSends(member.self(), sends.and(more), 2 + joiners);
        }
    }

    @Property(tries = 12)
    @Check(rules = "G2")
    void aSmallerClusterNeedsFewerSends(@ForAll @IntRange(min = 6, max = 9) int sends) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 8));
        int sent = sentNews(member, sends).transmissionsAbout(member.self()).size();
        demand("G2", sent >= sends, "at least " + sends + " messages that carry the news so far", sent);
        MemberUpdate[] deaths =
                Peer.numbers(3, 8).stream().map(peer -> peer.dead(0)).toArray(MemberUpdate[]::new);
        member.receive(Peer.number(2), Peer.gossip(deaths));
        Actions more = pinged(member, 3).and(member.answeredTicks(3));
        demand(
                "G2",
                more.transmissionsAbout(member.self()).isEmpty(),
                "no more messages with the news of node1, since 6 are enough for two members",
                more);
    }

    /** It has news of its own, and ticks until that has been sent so often, if it ever is. */
    private static Actions sentNews(SoloMember member, int sends) {
        Actions actions = member.updateMetadata("role", "leader");
        for (int tick = 0; tick < TICKS_FOR_ALL_NEWS; tick++) {
            if (actions.transmissionsAbout(member.self()).size() >= sends) {
                return actions;
            }
            actions = actions.and(member.answeredTick());
        }
        return actions;
    }

    /** So many Pings from node2, each answered. */
    private static Actions pinged(SoloMember member, int pings) {
        Actions actions = Actions.NONE;
        Peer asker = Peer.number(2);
        for (int ping = 0; ping < pings; ping++) {
            actions = actions.and(member.receive(asker, asker.ping(ping)));
        }
        return actions;
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"G1", "G2", "K1", "R1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(8, history);
    }
}
