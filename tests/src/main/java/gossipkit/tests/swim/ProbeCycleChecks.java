package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static gossipkit.tests.swim.harness.Demands.demandPresent;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 2: each tick probes the next member of a shuffled list. */
@Checks("probe_cycle")
public class ProbeCycleChecks {

    /** Nobody answers here, for Acks are a later task; and whoever is suspected meanwhile does not die. */
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "P1")
    void tickPingsAMember(@ForAll @IntRange(min = 2, max = 9) int other) {
        SoloMember member = SoloMember.start();
        member.learns(List.of(Peer.number(other)));
        demandEqual("P1", "a Ping to", List.of("node" + other), member.tick().receivers(Ping.class));
    }

    @Property(tries = 30)
    @Check(rules = {"P1", "G5"})
    void oneActiveMemberIsPingedInEachTick(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        SoloMember member = SoloMember.start(PATIENT);
        for (Claim claim : claims) {
            member.receive(Peer.number(9), Peer.gossip(claim.update()));
            demandOneActivePinged(member);
        }
        for (int tick = 0; tick < 5; tick++) {
            demandOneActivePinged(member);
        }
        // Others come, and go in the middle of a pass.
        List<Peer> guests = Peer.numbers(8, 12);
        member.learns(guests);
        demandEqual(
                "P1",
                "Pings in 7 ticks once five more members are known:",
                7,
                pingedIn(member, 7).size());
        guests.forEach(guest -> member.receive(guest, Peer.gossip(guest.left(0))));
        demandOneActivePinged(member);
    }

    private static void demandOneActivePinged(SoloMember member) {
        List<String> active = Active.among(Peer.numbers(2, Claim.PEER_MAX), member);
        List<String> pinged = member.nextTick().receivers(Ping.class);
        demandEqual("P1", "Pings in a tick with " + active + " to probe:", active.isEmpty() ? 0 : 1, pinged.size());
        demand("G5", active.containsAll(pinged), "a Ping only to one of " + active, pinged);
    }

    @Property(tries = 5)
    @Check(rules = "V2")
    void beingBornIsNoNews(@ForAll @IntRange(min = 1, max = 4) int others) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, others + 1));
        for (int tick = 0; tick < 3; tick++) {
            Actions actions = member.nextTick();
            demandEqual("P1", "Pings in a tick:", 1, actions.sends(Ping.class).size());
            demand(
                    "V2",
                    actions.claimsAbout(member.self()).isEmpty(),
                    "no claim of node1 about itself in its first messages, since nothing has happened to it",
                    actions);
        }
    }

    @Property(tries = 15)
    @Check(rules = "P1")
    void everyMemberIsPingedWithinTwoPasses(@ForAll @IntRange(min = 2, max = 9) int others) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, others + 1));
        List<String> pinged = pingedIn(member, 6 * others);
        for (Peer peer : Peer.numbers(2, others + 1)) {
            demandGaps(peer, pinged, 2 * others - 1);
        }
    }

    /** The first pass may have an order of its own: eleven shuffles of five are all alike with probability 120^-10. */
    @Example
    @Check(rules = "P1", falseAlarm = 1.7e-21)
    void theOrderIsShuffledAgainAfterEachPass() {
        int others = 5;
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, others + 1));
        List<String> pinged = pingedIn(member, 12 * others);
        demandEqual("P1", "Pings in " + 12 * others + " ticks:", 12 * others, pinged.size());
        List<String> later = pinged.subList(others, pinged.size());
        boolean periodic = later.subList(others, later.size()).equals(later.subList(0, later.size() - others));
        demand("P1", !periodic, "some pass in another order", "always " + later.subList(0, others));
    }

    @Property(tries = 10)
    @Check(rules = "P2")
    void sequenceNumbersIncrease(@ForAll @IntRange(min = 1, max = 4) int others) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, others + 1));
        List<Long> numbers = new ArrayList<>();
        for (int tick = 0; tick < 6; tick++) {
            numbers.add(Pinged.in(member.nextTick(), "P1").seq());
        }
        boolean increasing = numbers.stream().sorted().distinct().toList().equals(numbers);
        demand("P2", increasing, "strictly increasing sequence numbers of Pings", numbers);
    }

    @Property(tries = 30)
    @Check(rules = "D1")
    void sameInputsGiveSameActions(@ForAll("inputs") List<Input> script) {
        SoloMember one = SoloMember.start(PATIENT);
        SoloMember other = SoloMember.start(PATIENT);
        demandEqual(
                "D1",
                "what an equal member returned for the same Sync:",
                one.learns(Peer.numbers(2, 5)),
                other.learns(Peer.numbers(2, 5)));
        Actions firstTick = one.tick();
        demandEqual(
                "P1", "Pings in the first tick:", 1, firstTick.sends(Ping.class).size());
        demandEqual("D1", "what an equal member returned for the same tick:", firstTick, other.tick());
        for (Input input : script) {
            demandEqual(
                    "D1",
                    "what an equal member returned for the same " + input + ":",
                    input.play(one),
                    input.play(other));
        }
        demandEqual("D1", "what an equal member returned for the same tick:", one.nextTick(), other.nextTick());
    }

    @Provide
    Arbitrary<List<Input>> inputs() {
        return Input.scripts(2);
    }

    private static List<String> pingedIn(SoloMember member, int ticks) {
        return IntStream.range(0, ticks)
                .mapToObj(tick -> member.nextTick())
                .flatMap(actions -> actions.sends(Ping.class).stream())
                .map(Send::to)
                .map(address -> Peer.at(address).map(Peer::toString).orElse(address.toString()))
                .toList();
    }

    /** Whoever is skipped is left out for too long with probability about a half; here it can happen sixty times. */
    @Property(tries = 20)
    @Check(rules = "P1")
    void nobodyIsSkippedWhenOthersGo(@ForAll @Size(3) List<@IntRange(min = 1, max = 9) Integer> pauses) {
        int others = 8;
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, others + 1));
        List<String> pinged = new ArrayList<>(pingedIn(member, others));
        for (int gone = 0; gone < pauses.size(); gone++) {
            pinged.addAll(pingedIn(member, pauses.get(gone)));
            Optional<Peer> lastPinged =
                    pinged.stream().reduce((earlier, later) -> later).flatMap(Peer::named);
            Peer leaver = demandPresent("P1", "a Ping to one of the members", lastPinged);
            member.receive(leaver, Peer.gossip(leaver.left(1)));
        }
        pinged.addAll(pingedIn(member, 2 * others));
        List<Peer> steady = Active.peersAmong(Peer.numbers(2, others + 1), member);
        steady.forEach(peer -> demandGaps(peer, pinged, 2 * others - 1));
    }

    @Property(tries = 30)
    @Check(rules = "P1")
    void nobodyIsProbedTwiceWhenOthersCome(@ForAll @Size(3) List<@IntRange(min = 1, max = 9) Integer> pauses) {
        int steadyOthers = 4;
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, steadyOthers + 1));
        List<String> pinged = new ArrayList<>(pingedIn(member, steadyOthers));
        for (int come = 0; come < pauses.size(); come++) {
            pinged.addAll(pingedIn(member, pauses.get(come)));
            Peer refuter = Peer.number(2 + come);
            member.receive(refuter, Peer.gossip(refuter.suspect(0), refuter.alive(1)));
            member.learns(List.of(Peer.number(20 + come)));
        }
        pinged.addAll(pingedIn(member, 2 * (steadyOthers + pauses.size())));
        for (Peer steady : Peer.numbers(2, steadyOthers + 1)) {
            demandGaps(steady, pinged, 2 * (steadyOthers + pauses.size()) - 1);
            demandFairTurns(steady, pinged);
        }
    }

    /** In each pass everybody has one Ping: so nobody has more than two between two of another member. */
    private static void demandFairTurns(Peer peer, List<String> pinged) {
        Map<String, Integer> between = new TreeMap<>();
        for (String name : pinged.subList(pinged.indexOf(peer.toString()), pinged.size())) {
            if (name.equals(peer.toString())) {
                between.clear();
            } else {
                int pings = between.merge(name, 1, Integer::sum);
                demand("P1", pings <= 2, "at most two Pings to " + name + " between two to " + peer, pinged);
            }
        }
    }

    private static void demandGaps(Peer peer, List<String> pinged, int ticksMax) {
        int last = pinged.indexOf(peer.toString());
        demand("P1", last >= 0, peer + " to be pinged within " + pinged.size() + " ticks", pinged);
        for (int tick = last + 1; tick < pinged.size(); tick++) {
            demand(
                    "P1",
                    tick - last <= ticksMax,
                    "at most " + ticksMax + " ticks between two Pings to " + peer,
                    pinged);
            last = pinged.get(tick).equals(peer.toString()) ? tick : last;
        }
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"V2", "P1", "P2", "G5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(2, history);
    }
}
