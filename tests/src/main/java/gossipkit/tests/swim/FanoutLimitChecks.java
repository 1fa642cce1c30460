package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Input.Kind;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 10: news spreads within bounds that do not grow with the cluster. */
@Checks("fanout_limit")
public class FanoutLimitChecks {

    /** One message carries little, so that there is news enough for each. */
    private static final GossipConfig TERSE = GossipConfig.defaults().withMaxPiggyback(1);

    @Property(tries = 10)
    @Check(rules = "G3")
    void aTickInABigClusterStaysWithinTheFanout(@ForAll @IntRange(min = 2, max = 40) int first) {
        SoloMember member = SoloMember.start(TERSE);
        List<Peer> others = Peer.numbers(first, first + 9);
        member.learns(others);
        Actions tick = member.tick();
        demandEqual(
                "G3",
                "messages of a tick with much news, ten others and fanout 3:",
                3,
                tick.sends().size());
        List<String> known = Active.among(others, member);
        List<String> contacted = new ArrayList<>(tick.receivers(Ping.class));
        contacted.addAll(tick.receivers(Gossip.class));
        demand(
                "G3",
                known.containsAll(contacted),
                "messages only to members that it holds ALIVE or SUSPECT",
                contacted);
    }

    @Property(tries = 40)
    @Check(rules = "G3")
    void aTickContactsAsManyAsTheFanoutWhileThereIsNews(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 1, max = 9) int others) {
        SoloMember member = SoloMember.start(TERSE.withFanout(fanout));
        member.learns(Peer.numbers(2, others + 1));
        Actions tick = member.answeredTick();
        TreeSet<String> contacted = new TreeSet<>(tick.receivers(Ping.class));
        contacted.addAll(tick.receivers(Gossip.class));
        demandEqual("P1", "Pings in a tick:", 1, tick.sends(Ping.class).size());
        demandEqual(
                "G3",
                "members that a tick with news contacts, with " + others + " others and fanout " + fanout + ":",
                Math.min(fanout, others),
                contacted.size());
        demandEqual(
                "G3",
                "messages of a tick that contacts " + contacted.size() + ":",
                contacted.size(),
                tick.sends().size());
        demandNoEmptyGossip(tick);
    }

    private static void demandNoEmptyGossip(Actions actions) {
        List<Gossip> empty = actions.messages(Gossip.class).stream()
                .filter(gossip -> gossip.updates().isEmpty())
                .toList();
        demandEqual("G3", "Gossips without updates:", List.of(), empty);
    }

    /** Each tick tells 2 of 7 others. One of them is never told in 100 ticks with probability 7 x (5/7)^100 at most. */
    @Example
    @Check(rules = "G3", falseAlarm = 1.8e-14)
    void everyoneIsToldSometimes() {
        TreeSet<String> told = new TreeSet<>();
        for (int run = 0; run < 100; run++) {
            SoloMember member = SoloMember.start(TERSE, run);
            member.learns(Peer.numbers(2, 8));
            told.addAll(member.tick().receivers(Gossip.class));
        }
        demandEqual(
                "G3",
                "members that get Gossip in 100 runs:",
                "[node2, node3, node4, node5, node6, node7, node8]",
                told.toString());
    }

    @Example
    @Check(rules = {"G1", "G3"})
    void messagesDoNotGrowWithTheNews() {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withMaxPiggyback(3));
        member.learns(Peer.numbers(2, 41));
        int largest = member.tick().sends().stream()
                .mapToInt(send -> send.message().updates().size())
                .max()
                .orElse(0);
        demand("G3", largest > 0, "messages with updates, since 40 are queued", "none");
        // One too many is another mistake, and has checks of its own.
        demand("G1", largest <= 6, "at most 3 updates in a message, with 40 queued", largest + " in one message");
    }

    @Property(tries = 30)
    @Check(rules = "G1")
    void messagesStayWithinTheirBound(
            @ForAll @IntRange(min = 1, max = 4) int maxPiggyback,
            @ForAll(supplier = Input.Scripts.class) List<Input> script) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withMaxPiggyback(maxPiggyback));
        member.learns(Peer.numbers(2, 12));
        int largest = demandBounded(member.answeredTick(), maxPiggyback);
        demand("G1", largest > 0, "messages with updates, since 11 are queued", "none");
        for (Input input : script) {
            demandBounded(input.play(member), maxPiggyback);
        }
        demandBounded(member.leave(), maxPiggyback);
    }

    /** Returns the size of the largest message. */
    private static int demandBounded(Actions actions, int maxPiggyback) {
        int largest = 0;
        for (Send send : actions.sends()) {
            GossipMessage message = send.message();
            int size = message.updates().size();
            boolean whole = message instanceof Sync || message instanceof SyncRequest;
            demand(
                    "G1",
                    whole || size <= maxPiggyback,
                    "at most " + maxPiggyback + (maxPiggyback == 1 ? " update" : " updates") + " in a message",
                    size + " in " + Wording.of(message));
            long members =
                    message.updates().stream().map(MemberUpdate::id).distinct().count();
            demandEqual("G1", "different members in " + Wording.of(message) + ":", (long) size, members);
            largest = whole ? largest : Math.max(largest, size);
        }
        return largest;
    }

    @Property(tries = 40)
    @Check(rules = "G1")
    void onlyTheNewestIsPassedOn(@ForAll(supplier = Input.Scripts.class) List<Input> script) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, Claim.PEER_MAX));
        Actions tick = member.answeredTick();
        demand("G1", tick.carryNews(), "updates in the first tick, since it has just heard of others", tick);
        for (Input input : script) {
            List<MemberUpdate> known = new ArrayList<>(claims(member));
            Actions actions = input.play(member);
            known.addAll(claims(member));
            for (Send send : actions.sends()) {
                demand(
                        "G1",
                        known.containsAll(ofOthers(send.message().updates())),
                        "only claims that node1 holds, " + Wording.list(claims(member), Wording::of),
                        Wording.of(send.message()));
            }
        }
    }

    private static List<MemberUpdate> ofOthers(List<MemberUpdate> claims) {
        return claims.stream()
                .filter(claim -> !claim.id().equals(Peer.number(1).id()))
                .toList();
    }

    private static List<MemberUpdate> claims(SoloMember member) {
        return member.allMembers().stream().map(Member::toUpdate).toList();
    }

    @Property(tries = 24)
    @Check(rules = "G4")
    void ownNewsGoesToAsManyAsTheFanout(
            @ForAll @IntRange(min = 1, max = 5) int fanout,
            @ForAll @Size(min = 1, max = 8) List<MemberState> states,
            @ForAll boolean leaving,
            @ForAll boolean busy) {
        SoloMember member = SoloMember.start(TERSE.withFanout(fanout).withSuspicionMultiplier(200));
        List<Peer> peers = Peer.numbers(2, states.size() + 1);
        member.learns(peers);
        for (Peer peer : peers) {
            member.receive(Peer.number(20), Peer.gossip(peer.claim(states.get(peers.indexOf(peer)), 1)));
        }
        demandEqual(
                "G4",
                "members in allMembers():",
                peers.size() + 1,
                member.allMembers().size());
        if (!busy) {
            member.quieten();
        }
        List<String> active = Active.among(peers, member);
        Actions actions = leaving ? member.leave() : member.updateMetadata("role", "leader");
        List<String> told = actions.receivers(Gossip.class);
        demandEqual(
                "G4",
                "members that hear its own news at once, with " + active.size() + " candidates and fanout " + fanout
                        + ":",
                Math.min(fanout, active.size()),
                new TreeSet<>(told).size());
        demandEqual(
                "G4",
                "messages of an announcement to " + told.size() + ":",
                told.size(),
                actions.sends().size());
        demand("G4", active.containsAll(told), "Gossip only to members of " + active, told);
        demandEqual(
                "G4",
                "messages with its new claim:",
                told.size(),
                actions.claimsAbout(member.self()).size());
    }

    @Property(tries = 30)
    @Check(rules = "G4")
    void aRefutationGoesToAsManyAsTheFanout(
            @ForAll @IntRange(min = 1, max = 5) int fanout,
            @ForAll @IntRange(min = 1, max = 9) int others,
            @ForAll RefutationChecks.Carrier carrier) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withFanout(fanout));
        member.settledAmong(Peer.numbers(2, others + 1));
        Peer from = Peer.number(2);
        Actions actions = member.receive(from, carrier.message(member, from, member.accusation()));
        List<String> told = new ArrayList<>(actions.receivers(Gossip.class));
        told.remove(from.toString());
        boolean relays = !actions.sends(Ping.class).isEmpty();
        int candidates = others - 1 - (relays ? 1 : 0);
        demandEqual(
                "G4",
                "members beside " + from + " that hear the refutation at once, with fanout " + fanout + ":",
                Math.min(fanout - 1, candidates),
                told.size());
        boolean news = actions.claimsAbout(member.self()).size() >= told.size();
        demand("G4", news, "the refutation in each Gossip", actions);
        List<String> receivers =
                actions.sends().stream().map(send -> send.to().toString()).toList();
        boolean separate = new TreeSet<>(receivers).size() == receivers.size();
        demand("G5", separate, "at most one message to an address in one call", receivers);
    }

    @Property(tries = 30)
    @Check(rules = "G4")
    void newsOfOthersWaitsForTheNextTick(
            @ForAll @Size(min = 1, max = 6) List<MemberState> states, @ForAll boolean later) {
        SoloMember member = SoloMember.start(TERSE);
        member.learns(Peer.numbers(2, 8));
        Actions actions = Actions.NONE;
        for (MemberState state : states) {
            Peer about = Peer.number(2 + states.indexOf(state));
            actions = actions.and(member.receive(Peer.number(8), Peer.gossip(about.claim(state, 1))));
        }
        if (later) {
            actions = actions.and(member.advance(member.config().probeInterval().multipliedBy(30)));
        }
        demand("G4", actions.sends(Gossip.class).isEmpty(), "no Gossip about others before the next tick", actions);
        Actions tick = member.tick();
        demand("G4", !tick.sends(Gossip.class).isEmpty(), "Gossip with the news in the next tick", tick);
    }

    @Property(tries = 35)
    @Check(rules = "G5")
    void oneCallSendsAtMostOneMessageToAnAddress(@ForAll(supplier = Input.Scripts.class) List<Input> script) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, Claim.PEER_MAX));
        Actions first = member.answeredTick();
        demandEqual("P1", "Pings in the first tick:", 1, first.sends(Ping.class).size());
        for (Input input : script) {
            if (input.kind() != Kind.TIME && input.kind() != Kind.TICK) {
                demandSeparate(member, input.play(member));
            } else {
                input.play(member);
                demandSeparate(member, member.tick());
            }
        }
    }

    private static void demandSeparate(SoloMember member, Actions actions) {
        List<String> receivers =
                actions.sends().stream().map(send -> send.to().toString()).toList();
        boolean separate = new TreeSet<>(receivers).size() == receivers.size();
        demand("G5", separate, "at most one message to an address in one call", actions);
        demand("G5", actions.to(member.self()).isEmpty(), "no message to its own address", actions);
        List<String> unasked = new ArrayList<>(actions.receivers(Ping.class));
        demand(
                "G5",
                Active.among(Peer.numbers(2, Claim.PEER_MAX), member).containsAll(unasked),
                "Pings only to members held ALIVE or SUSPECT",
                actions);
    }

    @Property(tries = 4)
    @Check(rules = "G6")
    void aQuietClusterIsQuiet(
            @ForAll @IntRange(min = 2, max = 12) int members, @ForAll @IntRange(max = 1000) int seed) {
        int periods = 10;
        List<GossipMessage> sent = new ArrayList<>();
        Cluster cluster = new Cluster(
                Cluster.calm(members, seed),
                Invariants.watching(
                        step -> new Actions(step.actions()).sends().forEach(send -> sent.add(send.message()))));
        cluster.introduceAll().runUntilQuiet();
        sent.clear();
        cluster.runForSeconds(periods);
        long pings = sent.stream().filter(Ping.class::isInstance).count();
        long acks = sent.stream().filter(Ack.class::isInstance).count();
        demandEqual(
                "G6", "Pings of " + members + " members in " + periods + " periods:", (long) members * periods, pings);
        demand("G6", Math.abs(acks - pings) <= members, "an Ack for each of " + pings + " Pings", acks + " Acks");
        demandEqual("G6", "messages but Pings and Acks in a quiet cluster:", 0L, sent.size() - pings - acks);
        List<GossipMessage> news =
                sent.stream().filter(one -> !one.updates().isEmpty()).toList();
        demand("G6", news.isEmpty(), "no updates in the messages of a quiet cluster", Wording.list(news, Wording::of));
    }

    @Property(tries = 2)
    @Check(rules = {"G1", "G3", "G5"})
    void theBoundsHoldInABusyCluster(@ForAll @IntRange(max = 1000) int seed) {
        int members = 12;
        GossipConfig config = GossipConfig.defaults().withFanout(2).withMaxPiggyback(3);
        AtomicInteger largest = new AtomicInteger();
        Cluster cluster = new Cluster(
                Cluster.calm(members, seed).withConfig(config).withDuplication(0.1),
                Invariants.boundedMessages(config),
                Invariants.boundedFanout(config),
                Invariants.oneMessagePerAddress(),
                Invariants.watching(step -> new Actions(step.actions())
                        .messages(Gossip.class)
                        .forEach(gossip ->
                                largest.accumulateAndGet(gossip.updates().size(), Math::max))));
        cluster.introduceAll().act(running -> {
            running.setLoss(0.1);
            running.crash(2);
            running.updateMetadata(3, "role", "leader");
            running.leave(4);
        });
        cluster.runForSeconds(8)
                .act(running -> running.pause(5, Duration.ofSeconds(4)))
                .runForSeconds(6);
        demand("G1", largest.get() > 0, "Gossip with updates", "none");
    }

    @Example
    @Check(rules = "G5")
    void nothingGoesToTheOwnAddress() {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 5));
        Peer self = member.self();
        Actions actions =
                member.receive(self, Peer.gossip(member.accusation())).and(member.receive(self, self.ping(1)));
        demand("G5", actions.to(self).isEmpty(), "no message to its own address", actions);
        demand("G4", !actions.sends(Gossip.class).isEmpty(), "Gossip with the refutation to others", actions);
    }

    @Property(tries = 10)
    @Check(rules = "G3")
    void noGossipIsEmptyWhenTheNewsRunsOut(@ForAll @IntRange(min = 4, max = 9) int fanout) {
        int others = 9;
        SoloMember member =
                SoloMember.start(GossipConfig.defaults().withFanout(fanout)).settledAmong(Peer.numbers(2, others + 1));
        Actions news = member.updateMetadata("role", "leader");
        demand("G4", news.carryNews(), "Gossip with its own new claim", news);
        demandNoEmptyGossip(news.and(member.nextTick()).and(member.nextTick()));
    }

    /** Two members have news of their own at once, and a message has room for one claim. */
    @Example
    @Check(rules = {"G1", "G3", "G4", "G5"})
    void noOrderBreaksABound() {
        GossipConfig config = GossipConfig.defaults().withFanout(2).withMaxPiggyback(1);
        SimulationSettings settings = Cluster.calm(3, 0).withConfig(config);
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule,
                    settings,
                    Invariants.boundedMessages(config),
                    Invariants.boundedFanout(config),
                    Invariants.oneMessagePerAddress());
            cluster.introduceAll().act(running -> {
                running.updateMetadata(2, "role", "leader");
                running.deliver(1, 3, Peer.gossip(Peer.number(3).suspect(0)));
            });
            cluster.runForSeconds(1);
            demandHeardOf(cluster, 1, 2);
            demandHeardOf(cluster, 3, 2);
        });
    }

    private static void demandHeardOf(Cluster cluster, int viewer, int about) {
        Optional<Member> held = cluster.belief(viewer, about);
        cluster.demandOf(
                about,
                "G4",
                held.filter(member -> member.incarnation() >= 1).isPresent(),
                "node" + viewer + " to hold node" + about + " at incarnation 1 or higher",
                held.map(Wording::of).orElse("nothing"));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"G1", "G3", "G4", "G5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(10, history);
    }
}
