package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.CrashBlame;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 2: each tick probes the next member of a shuffled list. */
@Checks(value = "probe_cycle", builtIn = true)
public class ProbeCycleChecks {

    private static final int TASK = 2;

    /** A member may sit out its first pass, and the last pass may not have reached it yet. */
    private static final int PING_SPREAD_MAX = 2;

    /** Nobody answers here, for Acks are a later task; and whoever is suspected meanwhile does not die. */
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "P1")
    void tickPingsAMember(@ForAll @IntRange(min = 2, max = 9) int other) {
        SoloMember member = SoloMember.start().among(List.of(Peer.number(other)));
        demandEqual(
                "P1.one-ping-per-tick",
                "the receivers of a Ping from tick()",
                List.of("node" + other),
                member.tick().receivers(Ping.class));
    }

    @Property(tries = 15)
    @Check(rules = {"P1", "G5"})
    void oneActiveMemberIsPingedInEachTick(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        Scene scene = Scene.start(PATIENT);
        claims.forEach(claim -> scene.hears(claim.update()).ticks(1));
        List<String> active = scene.others(MemberState.ALIVE, MemberState.SUSPECT);
        List<String> pinged = scene.during(() -> scene.ticks(5)).receivers(Ping.class);

        scene.expect("G5", () -> assertThat(pinged).as("the pinged members").isSubsetOf(active));
        scene.expect("P1", () -> assertThat(pinged).as("Pings in 5 ticks").hasSize(active.isEmpty() ? 0 : 5));
    }

    @Property(tries = 5)
    @Check(rules = "P1")
    void everyMemberIsPingedWithinTwoPasses(@ForAll @IntRange(min = 2, max = 9) int others) {
        Scene scene = Scene.start(PATIENT).learns(Peer.numbers(2, others + 1));

        Actions twoPasses = scene.during(() -> scene.ticks(2 * others));
        scene.ticks(2 * others);

        scene.expect(() -> assertThat(twoPasses.receivers(Ping.class))
                .as("the members pinged in two passes")
                .containsAll(names(2, others + 1)));
    }

    /** The first pass may have an order of its own: eleven shuffles of five are all alike with probability 120^-10. */
    @Example
    @Check(rules = "P1", falseAlarm = 1.7e-21)
    void theOrderIsShuffledAgainAfterEachPass() {
        int others = 5;
        List<String> pinged = pingedIn(others, 12 * others);
        demandEqual("P1.one-ping-per-tick", "Pings in " + 12 * others + " ticks:", 12 * others, pinged.size());
        List<String> later = pinged.subList(others, pinged.size());
        boolean periodic = later.subList(others, later.size()).equals(later.subList(0, later.size() - others));
        if (periodic) {
            // A report draws the last run, and three passes are enough to see it.
            pingedIn(others, 3 * others);
            throw new RuleBroken(
                    "P1.shuffled-again",
                    "a new order of the members in each pass",
                    "passes 2 to 12 in the same order: " + later.subList(0, others));
        }
    }

    @Property(tries = 10)
    @Check(rules = "P2")
    void sequenceNumbersIncrease(@ForAll @IntRange(min = 1, max = 4) int others) {
        Scene scene = Scene.start(PATIENT).learns(Peer.numbers(2, others + 1)).ticks(6);

        List<Long> numbers = Pinged.all(scene.actions()).map(Pinged::seq).toList();
        scene.expect(() -> assertThat(numbers)
                .as("the sequence numbers of the Pings")
                .isSorted()
                .doesNotHaveDuplicates());
    }

    @Property(tries = 15)
    @Check(rules = "D1")
    void sameInputsGiveSameActions(@ForAll("inputs") List<Input> script) {
        CrashBlame.play(TASK, blame -> demandSameActions(script, blame));
    }

    private static void demandSameActions(List<Input> script, CrashBlame blame) {
        SoloMember one = SoloMember.start(PATIENT).forTask(TASK).with(blame);
        SoloMember other = SoloMember.start(PATIENT).forTask(TASK).with(blame);
        demandSame("the Sync", one.learns(Peer.numbers(2, 5)), other.learns(Peer.numbers(2, 5)));
        Actions firstTick = one.tick();
        demandEqual("P1.one-ping-per-tick", "Pings in the first tick:", 1, firstTick.count(Ping.class));
        demandSame("a tick", firstTick, other.tick());
        for (Input input : script) {
            demandSame(input.toString(), input.play(one), input.play(other));
        }
        demandSame("a tick", one.nextTick(), other.nextTick());
    }

    private static void demandSame(String input, Actions first, Actions second) {
        demandEqual("D1", "the actions of a second member with the same inputs, for " + input + ":", first, second);
    }

    @Provide
    Arbitrary<List<Input>> inputs() {
        return Input.scripts(TASK);
    }

    private static List<String> pingedIn(int others, int ticks) {
        SoloMember member = SoloMember.start(PATIENT).forTask(TASK).among(Peer.numbers(2, others + 1));
        return IntStream.range(0, ticks)
                .mapToObj(tick -> member.nextTick())
                .flatMap(actions -> actions.sends(Ping.class).stream())
                .map(Send::to)
                .map(address -> Peer.at(address).map(Peer::toString).orElse(address.toString()))
                .toList();
    }

    @Property(tries = 8)
    @Check(rules = "P1", direct = true)
    void nobodyIsSkippedWhenOthersGo(@ForAll @Size(3) List<@IntRange(min = 1, max = 9) Integer> pauses) {
        int others = 8;
        Scene scene = Scene.start(PATIENT).learns(Peer.numbers(2, others + 1)).ticks(others);
        pauses.forEach(
                pause -> scene.hears(scene.ticks(pause - 1).probe().target().left(1)));
        scene.ticks(others);

        List<String> stayed = scene.others(MemberState.ALIVE, MemberState.SUSPECT);
        scene.expect(() -> assertThat(pingSpread(scene, stayed))
                .as("the largest difference in Pings between two members that stayed")
                .isLessThanOrEqualTo(PING_SPREAD_MAX));
    }

    @Property(tries = 8)
    @Check(rules = "P1", direct = true)
    void nobodyIsProbedTwiceWhenOthersCome(@ForAll @Size(3) List<@IntRange(min = 1, max = 9) Integer> pauses) {
        int others = 4;
        Scene scene = Scene.start(PATIENT).learns(Peer.numbers(2, others + 1)).ticks(others);
        for (int come = 0; come < pauses.size(); come++) {
            Peer refuter = Peer.number(2 + come);
            scene.ticks(pauses.get(come))
                    .hears(
                            refuter.suspect(0),
                            refuter.alive(1),
                            Peer.number(20 + come).alive(0));
        }
        scene.ticks(2 * others);

        scene.expect(() -> assertThat(pingSpread(scene, names(2, others + 1)))
                .as("the largest difference in Pings between two members that were there from the start")
                .isLessThanOrEqualTo(PING_SPREAD_MAX));
    }

    /** How many more Pings the most pinged of those members has got than the least pinged. */
    private static int pingSpread(Scene scene, List<String> members) {
        List<String> pinged = scene.actions().receivers(Ping.class);
        IntSummaryStatistics counts = members.stream()
                .mapToInt(name -> Collections.frequency(pinged, name))
                .summaryStatistics();
        return counts.getMax() - counts.getMin();
    }

    private static List<String> names(int first, int last) {
        return Peer.numbers(first, last).stream().map(Peer::toString).toList();
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"V2", "P1", "P2", "G5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
