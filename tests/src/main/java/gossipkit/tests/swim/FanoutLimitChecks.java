package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 10: news spreads within bounds that do not grow with the cluster. */
@Checks(value = "fanout_limit", builtIn = true)
public class FanoutLimitChecks {

    private static final int TASK = 10;

    /** One message carries little, so that there is news enough for each. */
    private static final GossipConfig TERSE = GossipConfig.defaults().withMaxPiggyback(1);

    @Example
    @Check(rules = "G3")
    void aTickInABigClusterStaysWithinTheFanout() {
        List<Peer> others = Peer.numbers(2, 11);
        Actions tick = SoloMember.start(TERSE).among(others).tick();
        // A tick that has nothing to say keeps any limit. Some members take only Gossip for news, and not a Sync.
        if (tick.sends().size() < TERSE.fanout() && !tick.carryNews()) {
            SoloMember member = SoloMember.start(TERSE).among(others);
            member.receive(others.get(0), Peer.gossip(others.get(1).alive(1)));
            tick = member.tick();
            demand(
                    "G3.news-is-sent",
                    tick.carryNews(),
                    "an update in a message from tick(), since there is news",
                    tick);
        }
        Actions last = tick;
        CheckStep.lastCall().judge(() -> demandWithinTheFanout(last, others));
    }

    private static void demandWithinTheFanout(Actions tick, List<Peer> others) {
        demand(
                "G3.at-most-fanout",
                tick.sends().size() <= TERSE.fanout(),
                "at most 3 messages from tick(), the Ping included, since fanout is 3",
                Wording.count(tick.sends()));
        List<String> known = others.stream().map(Peer::toString).toList();
        List<String> contacted = new ArrayList<>(tick.receivers(Ping.class));
        contacted.addAll(tick.receivers(Gossip.class));
        demand(
                "G5.gossip-only-to-active-others",
                known.containsAll(contacted),
                "messages only to other members that are ALIVE or SUSPECT",
                "messages to " + contacted);
    }

    @Example
    @Check(rules = "G3")
    void theFanoutDoesNotGrowWithTheCluster() {
        Growth.MESSAGES.demandNone();
    }

    @Property(tries = 15)
    @Check(rules = "G3")
    void aTickContactsAsManyAsTheFanoutWhileThereIsNews(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 1, max = 9) int others) {
        Scene scene = Scene.start(TERSE.withFanout(fanout)).learns(Peer.numbers(2, others + 1));

        CheckStep firstTick = CheckStep.nextCall();
        Actions first = scene.during(() -> scene.answeredTicks(1));
        scene.answeredTicks(1);

        firstTick.judge(() -> scene.expect(
                () -> assertThat(first.sends()).as("messages in the first tick").hasSize(Math.min(fanout, others))));
    }

    /**
     * An announcement tells at least 2 of 7 others, and a tick 2 of the 6 that it does not ping. Whom the first tick pings
     * is free, so for ticks only those count that are not pinged in 70 runs or more. One member is never told by one of the
     * four calls with probability 3 x 7 x (5/7)^100 + 7 x (2/3)^70 at most.
     */
    @Example
    @Check(
            rules = {"G3", "G4"},
            falseAlarm = 3.4e-12)
    void everyoneIsToldSometimes() {
        List<Peer> others = Peer.numbers(2, 8);
        List<String> pinged = new ArrayList<>();
        Map<String, Set<String>> leftOut = new LinkedHashMap<>();
        BiConsumer<String, Actions> note = (call, actions) -> leftOut.computeIfAbsent(
                        call,
                        first -> new TreeSet<>(
                                others.stream().map(Peer::toString).toList()))
                .removeAll(actions.receivers(Gossip.class));
        for (int run = 0; run < 100; run++) {
            SoloMember member = SoloMember.start(TERSE, run).among(others);
            Actions tick = member.tick();
            pinged.addAll(tick.receivers(Ping.class));
            note.accept("a tick", tick);
            note.accept("updateMetadata", member.updateMetadata("role", "leader"));
            note.accept("a refutation", member.receive(Peer.number(9), Peer.gossip(member.accusation())));
            note.accept("leave", member.leave());
        }
        leftOut.get("a tick").removeIf(name -> Collections.frequency(pinged, name) > 30);
        leftOut.forEach((call, names) -> demand(
                call.equals("a tick") ? "G3.random-receivers" : "G4.random-receivers",
                names.isEmpty(),
                "Gossip from " + call + " to each other member, in one of 100 runs with different random numbers",
                "never to " + names));
    }

    /** Without any bound the task is not done. A bound that is only too high costs rule G1 in other checks. */
    @Example
    @Check(rules = "G1", essential = true)
    void aPingDoesNotCarryAllTheNews() {
        List<Peer> others = Peer.numbers(2, 41);
        Actions tick = SoloMember.start(TERSE).among(others).tick();

        Pinged.in(tick, "P1.one-ping-per-tick");
        CheckStep.lastCall()
                .judge(() -> demand(
                        "G1.max-piggyback",
                        tick.messages(Ping.class).stream()
                                .allMatch(ping -> ping.updates().size() < others.size()),
                        "at most maxPiggyback = 1 update in a message",
                        "a Ping with the updates of all " + others.size() + " new members"));
    }

    @Example
    @Check(rules = {"G1", "G3"})
    void messagesDoNotGrowWithTheNews() {
        Growth.UPDATES.demandNone();
    }

    @Property(tries = 12)
    @Check(rules = "G4", direct = true)
    void ownNewsGoesToAsManyAsTheFanout(
            @ForAll @IntRange(min = 1, max = 5) int fanout,
            @ForAll @Size(min = 1, max = 8) List<MemberState> states,
            @ForAll boolean leaving,
            @ForAll boolean busy) {
        Scene scene = Scene.start(TERSE.withFanout(fanout)).learns(Peer.numbers(2, states.size() + 1));
        scene.answeredTicks(busy ? 0 : 4);
        for (int index = 0; index < states.size(); index++) {
            scene.hears(Peer.number(index + 2).claim(states.get(index), 1));
        }
        Actions announcement = scene.during(leaving ? scene::leave : () -> scene.updateMetadata("role", "leader"));

        int active = (int) states.stream().filter(Active::is).count();
        CheckStep.lastCall()
                .judge(() -> scene.expect(() -> assertThat(announcement.receivers(Gossip.class))
                        .as("receivers of the announcement")
                        .hasSize(Math.min(fanout, active))));
    }

    @Property(tries = 10)
    @Check(rules = "G4", direct = true)
    void newsOfOthersWaitsForTheNextTick(
            @ForAll @Size(min = 1, max = 6) List<MemberState> states, @ForAll boolean later) {
        Scene scene = Scene.start(TERSE).learns(Peer.numbers(2, 8));
        states.forEach(
                state -> scene.hears(Peer.number(2 + states.indexOf(state)).claim(state, 1)));
        scene.pass(scene.config().probeInterval().multipliedBy(later ? 30 : 0));

        scene.expect(() -> assertThat(scene.actions().receivers(Gossip.class))
                .as("the receivers of Gossip before the first tick")
                .isEmpty());
    }

    @Property(tries = 1)
    @Check(rules = "G6")
    void aQuietClusterIsQuiet(
            @ForAll @IntRange(min = 2, max = 12) int members, @ForAll @IntRange(max = 1000) int seed) {
        int periods = 10;
        List<GossipMessage> sent = new ArrayList<>();
        Cluster cluster = new Cluster(
                Cluster.calm(members, seed),
                Invariants.watching(
                        step -> new Actions(step.actions()).sends().forEach(send -> sent.add(send.message()))));
        cluster.introduceAll().drainNews();
        sent.clear();
        cluster.runForSeconds(periods);
        long pings = sent.stream().filter(Ping.class::isInstance).count();
        long acks = sent.stream().filter(Ack.class::isInstance).count();
        demandEqual(
                "G6.quiet",
                "Pings of " + members + " members in " + periods + " periods:",
                (long) members * periods,
                pings);
        demand("G6.quiet", Math.abs(acks - pings) <= members, "an Ack for each of " + pings + " Pings", acks + " Acks");
        demandEqual("G6.quiet", "messages other than Ping and Ack in a quiet cluster:", 0L, sent.size() - pings - acks);
        List<GossipMessage> news =
                sent.stream().filter(one -> !one.updates().isEmpty()).toList();
        demand(
                "G6.quiet",
                news.isEmpty(),
                "no updates in the messages of a quiet cluster",
                Wording.list(news, Wording::of));
    }

    /** Two members have news of their own at once, and a message has room for one claim. */
    @Example
    @Check(rules = {"G1", "G3", "G4", "G5"})
    void noOrderBreaksABound() {
        GossipConfig config = GossipConfig.defaults().withFanout(2).withMaxPiggyback(1);
        SimulationSettings settings = Cluster.calm(3, 0).withConfig(config);
        new ScheduleSearch(Cluster.SHORT_SEARCH_EVENTS, 0).explore(schedule -> {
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
            cluster.demandRenewed("G4.news-arrives", 1, 2);
            cluster.demandRenewed("G4.news-arrives", 3, 2);
        });
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"G1", "G3", "G4", "G5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
