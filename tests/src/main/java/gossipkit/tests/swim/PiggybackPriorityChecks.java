package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.swim.AdvancedGossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.AdvancedMember;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.ExpectedQueue;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Task B2: what is news to most goes first. A member with fanout 1 sends one message in a tick, so that it is plain
 * what was in the queue when each message was made.
 */
@Checks(value = "piggyback_priority", builtIn = true)
public class PiggybackPriorityChecks {

    private static final int FLOOD_TICKS = 600;

    @Property(tries = 5)
    @Check(rules = "Q1")
    void theLatestNewsGoesFirst(@ForAll @IntRange(min = 2, max = 30) int older) {
        SoloMember member = settled(queueOf(1_000), 1, older + 3);
        for (Peer peer : Peer.numbers(3, older + 2)) {
            hears(member, peer.alive(1));
        }
        Peer latest = Peer.number(older + 3);
        member.answeredTick();
        hears(member, latest.alive(1));
        Actions actions = member.answeredTick();
        demand(
                "Q1",
                !actions.transmissionsAbout(latest).isEmpty(),
                "the next tick to tell the latest news, " + latest + " ALIVE@1",
                actions);
    }

    @Property(tries = 6)
    @Check(rules = {"Q1", "Q2"})
    void oldNewsNeverDelaysTheLatest(
            @ForAll @IntRange(min = 4, max = 24) int members,
            @ForAll @IntRange(min = 1, max = 3) int maxPiggyback,
            @ForAll @IntRange(max = 3) int secondsBefore,
            @ForAll @IntRange(max = 1000) int seed) {
        AdvancedGossipConfig config = queueOf(members / 2);
        Cluster cluster = Cluster.advanced(
                config.withBase(config.base().withMaxPiggyback(maxPiggyback)),
                Cluster.calm(members, seed),
                new LatestNews(Peer.number(1)).neverWaits());
        cluster.introduceAll()
                .runForSeconds(secondsBefore)
                .act(running -> running.updateMetadata(1, "role", "leader"))
                .runForSeconds(5);
    }

    /** What happens in a tick's time. */
    public enum Happening implements Simplifiable<Happening> {
        NEWS,
        TICK,
        PING
    }

    @Property(tries = 40)
    @Check(rules = {"Q1", "Q2", "Q3"})
    void theOrderHoldsWhateverHappens(
            @ForAll @IntRange(min = 1, max = 3) int maxPiggyback,
            @ForAll @IntRange(min = 1, max = 8) int queueSize,
            @ForAll @Size(min = 10, max = 60) List<Happening> happenings) {
        int others = 12;
        SoloMember member = settled(queueOf(queueSize), maxPiggyback, others + 1);
        ExpectedQueue queue = new ExpectedQueue(queueSize, 3 * Active.sizeFactor(others));
        int turn = 0;
        for (Happening happening : happenings) {
            turn++;
            Peer peer = Peer.number(2 + turn * 5 % others);
            switch (happening) {
                case NEWS -> {
                    hears(member, peer.alive(turn));
                    queue.add(peer.alive(turn));
                }
                case TICK -> demandInOrder(queue, member.answeredTick());
                case PING -> demandInOrder(queue, member.receive(peer, peer.ping(turn)));
            }
        }
    }

    @Property(tries = 10)
    @Check(rules = "Q1")
    void compulsoryCopiesComeBeforeTheNews(@ForAll @IntRange(min = 1, max = 10) int news) {
        SoloMember member = settled(queueOf(1_000), 1, 12);
        Peer suspect = Peer.number(12);
        hears(member, suspect.suspect(0));
        for (int peer = 3; peer < 3 + news; peer++) {
            hears(member, Peer.number(peer % 9 + 2).alive(peer));
        }
        Actions actions = member.receive(suspect, suspect.ping(1));
        demandEqual("Q1", "an Ack to", List.of(suspect.toString()), actions.receivers(Ack.class));
        demandEqual(
                "Q1",
                "after a claim that " + suspect + " is SUSPECT, in the Ack to it,",
                List.of(suspect.suspect(0)),
                actions.messages(Ack.class).get(0).updates());
    }

    @Property(tries = 15)
    @Check(rules = "Q2")
    void theQueueStaysWithinItsBoundInAFloodOfJoins(
            @ForAll @IntRange(min = 1, max = 8) int queueSize,
            @ForAll @IntRange(min = 10, max = 60) int joins,
            @ForAll boolean atOnce) {
        SoloMember member = settled(queueOf(queueSize), 3, 3);
        List<Peer> joining = Peer.numbers(4, joins + 3);
        if (atOnce) {
            member.learns(joining);
        } else {
            joining.forEach(peer -> hears(member, peer.alive(0)));
        }
        Set<Peer> told = told(member, joining);
        demand("Q2", told.size() <= queueSize, "at most " + queueSize + " joins to be passed on", told);
        if (!atOnce) {
            Set<Peer> newest = sorted(joining.subList(joins - queueSize, joins));
            demandEqual("Q2", "the joins passed on are the latest:", newest.toString(), told.toString());
        }
    }

    @Property(tries = 15)
    @Check(rules = {"Q2", "Q3"})
    void nothingAboutOneselfIsDropped(
            @ForAll @IntRange(min = 1, max = 5) int queueSize, @ForAll @IntRange(min = 6, max = 30) int flood) {
        int others = 30;
        SoloMember member = settled(queueOf(queueSize), 2, others + 1);
        Actions actions = member.updateMetadata("role", "leader");
        for (int news = 0; news < flood; news++) {
            hears(member, Peer.number(2 + news % others).alive(1));
            actions = actions.and(member.answeredTick());
        }
        actions = actions.and(member.quieten(FLOOD_TICKS));
        int limit = 3 * Active.sizeFactor(others);
        int sent = actions.transmissionsAbout(member.self()).size();
        demandEqual("Q2", "messages that carry its own news:", limit, sent);
    }

    @Property(tries = 15)
    @Check(rules = "Q3")
    void theMultiplierSaysHowOftenNewsIsSent(
            @ForAll @IntRange(min = 1, max = 8) int multiplier, @ForAll @IntRange(min = 2, max = 20) int others) {
        AdvancedGossipConfig config = AdvancedMember.untuned().withRetransmitMultiplier(multiplier);
        SoloMember member = AdvancedMember.start(config).solo().settledAmong(Peer.numbers(2, others + 1));
        Peer subject = Peer.number(2);
        hears(member, subject.alive(7));
        Actions first = member.answeredTick();
        demand("Q3", !first.sends(Gossip.class).isEmpty(), "Gossip in the tick after the news", first);
        int sent = first.and(member.quieten(FLOOD_TICKS))
                .transmissionsAbout(subject)
                .size();
        demandEqual("Q3", "messages that carry the news:", multiplier * Active.sizeFactor(others), sent);
        Actions quiet = member.answeredTick();
        demandEqual("Q3", "Gossip in a tick after that:", 0, quiet.count(Gossip.class));
    }

    /** All that is left has been sent more often than it still has to be, just as often, or less often. */
    @Property(tries = 14) // Each combination once.
    @Check(rules = "Q3")
    void aSmallerClusterNeedsFewerSends(
            @ForAll @IntRange(min = 14, max = 15) int others, @ForAll @IntRange(min = 1, max = 7) int sends) {
        int multiplier = 2;
        int survivors = 2;
        SoloMember member = settled(queueOf(1_000).withRetransmitMultiplier(multiplier), 1, others + 1);
        Peer subject = Peer.number(2);
        hears(member, subject.alive(7));
        int before = 0;
        for (int tick = 0; tick < FLOOD_TICKS && before < sends; tick++) {
            before += member.answeredTick().transmissionsAbout(subject).size();
        }
        for (Peer dead : Peer.numbers(2 + survivors, others + 1)) {
            hears(member, dead.dead(0));
        }
        int limit = multiplier * Active.sizeFactor(survivors);
        int after = member.quieten(FLOOD_TICKS).transmissionsAbout(subject).size();
        String what = "after " + before + " of " + limit + " sends, and claims that all but " + survivors
                + " others are DEAD, messages that carry the news:";
        demandEqual("Q3", what, Math.max(0, limit - before), after);
    }

    private static void demandInOrder(ExpectedQueue queue, Actions actions) {
        actions.sends().forEach(send -> queue.demandInOrder(send.message()));
    }

    private static AdvancedGossipConfig queueOf(int size) {
        return AdvancedMember.untuned().withBroadcastQueueSize(size);
    }

    /** It knows node2 to that one, and has nothing left to tell. */
    private static SoloMember settled(AdvancedGossipConfig config, int maxPiggyback, int last) {
        SoloMember member = AdvancedMember.start(
                        config.withBase(config.base().withFanout(1).withMaxPiggyback(maxPiggyback)))
                .solo();
        member.learns(Peer.numbers(2, last));
        member.quieten(FLOOD_TICKS);
        return member;
    }

    private static void hears(SoloMember member, MemberUpdate news) {
        member.receive(Peer.number(2), Peer.gossip(news));
    }

    private static Set<Peer> told(SoloMember member, List<Peer> peers) {
        Actions actions = member.quieten(FLOOD_TICKS);
        return sorted(peers.stream()
                .filter(peer -> !actions.transmissionsAbout(peer).isEmpty())
                .toList());
    }

    private static Set<Peer> sorted(List<Peer> peers) {
        return peers.stream().collect(Collectors.toCollection(() -> new TreeSet<>(Comparator.comparing(Peer::id))));
    }
}
