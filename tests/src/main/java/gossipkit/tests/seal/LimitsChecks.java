package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.DAVE;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.seal.harness.Delivery;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import gossipkit.tests.seal.harness.Traffic;
import gossipkit.tests.seal.harness.Traffic.Concern;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 8: no neighbour can make a gate check more signatures than its share. */
@Checks("limits")
public class LimitsChecks {

    private static final SealConfig TEN_EACH = SealConfig.defaults().withPeerRate(10);
    private static final int SECOND_MILLIS = 1_000;

    /** Longer than an int can count in milliseconds. */
    private static final long MONTH_MILLIS = 30L * 24 * 3_600_000;

    @Example
    @Check(rules = "L2")
    void eachNeighbourHasItsShare() {
        Scene scene = Scene.begin(TEN_EACH);
        ObservedGate alice = scene.gate(ALICE);
        demandBetween("L2", 10, 10, accepted(scene, alice, BOB, 30), "30 messages from bob");
        demandBetween("L2", 10, 10, accepted(scene, alice, CAROL, 30), "30 messages from carol");
    }

    /** Mallory is over her limit soon. What she sends after that must not use up what is there for all. */
    @Example
    @Check(rules = "L3")
    void theFlood() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2).withTotalRate(6));
        ObservedGate alice = scene.gate(ALICE);
        for (int i = 0; i < 8; i++) {
            alice.admit(MALLORY, Scene.forged(scene.message(BOB, "node3 is up"), "node3 leaves"));
        }
        Sealed up = scene.message(CAROL, "node4 is up");
        alice.demand(
                "L3",
                Verdict.ACCEPTED,
                CAROL,
                up,
                found -> found == Verdict.TOO_MUCH && scene.isAcceptedAlone(CAROL, up));
    }

    /** What she sends in bob's name is paid for by herself. */
    @Example
    @Check(rules = "L2")
    void aForgerDoesNotSpendWhatIsBobs() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        for (int i = 0; i < 4; i++) {
            alice.admit(MALLORY, Scene.forged(scene.message(BOB, "node3 is up"), "node3 leaves"));
        }
        alice.demand("L2", Verdict.ACCEPTED, BOB, scene.message(BOB, "node3 is up"));
    }

    @Example
    @Check(rules = "L2")
    void allTogetherHaveOneShareToo() {
        Scene scene = Scene.begin(TEN_EACH.withTotalRate(15));
        ObservedGate alice = scene.gate(ALICE);
        demandBetween("L2", 10, 10, accepted(scene, alice, BOB, 12), "12 messages from bob");
        demandBetween("L2", 5, 5, accepted(scene, alice, CAROL, 12), "12 messages from carol, when 5 tokens are left");
        demandBetween("L2", 0, 0, accepted(scene, alice, DAVE, 2), "2 messages from dave, when no token is left");
    }

    @Example
    @Check(rules = "L1")
    void tokensComeEvenly() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(20));
        ObservedGate alice = scene.gate(ALICE);
        demandBetween("L1", 20, 20, accepted(scene, alice, BOB, 22), "22 messages at first");
        scene.pass(SECOND_MILLIS / 2);
        demandBetween("L1", 9, 11, accepted(scene, alice, BOB, 22), "22 messages half a second later");
        scene.pass(SECOND_MILLIS);
        demandBetween("L1", 19, 20, accepted(scene, alice, BOB, 22), "22 messages one second later");
        scene.pass(MONTH_MILLIS);
        demandBetween("L1", 20, 20, accepted(scene, alice, BOB, 22), "22 messages a month later");
    }

    @Example
    @Check(rules = "A4")
    void forgeriesArePaidFor() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand("A4", Verdict.FORGED, MALLORY, Scene.forged(up, "node3 leaves"));
        alice.demand("A4", Verdict.FORGED, MALLORY, Scene.forged(up, "node4 leaves"));
        alice.demand("A4", Verdict.TOO_MUCH, MALLORY, Scene.forged(up, "node5 leaves"));
        alice.demand("A4", Verdict.TOO_MUCH, MALLORY, up);
        scene.pass(SECOND_MILLIS);
        alice.demand("A4", Verdict.ACCEPTED, MALLORY, up);
    }

    @Example
    @Check(rules = "L3")
    void whatIsNotCheckedIsFree() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        Sealed old = scene.message(BOB, 2, "node4 is up", MONTH_MILLIS / 1_000);
        alice.demand("L3", Verdict.ACCEPTED, BOB, up);
        for (int i = 0; i < 3; i++) {
            alice.demand("L3", Verdict.REPLAYED, BOB, up);
            alice.demand("L3", Verdict.STALE, BOB, old);
            alice.demand("L3", Verdict.STRANGER, BOB, scene.message(MALLORY, "node3 leaves"));
        }
        alice.demand("L3", Verdict.ACCEPTED, BOB, scene.message(BOB, "node5 is up"));
    }

    /** Dave comes when all tokens of the day are gone. His own is still there when others have come. */
    @Example
    @Check(rules = "L3")
    void whoFindsNoneForAllKeepsHisOwn() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(1).withTotalRate(3));
        ObservedGate alice = scene.gate(ALICE);
        for (String neighbour : List.of(BOB, CAROL, MALLORY)) {
            alice.demand("L3", Verdict.ACCEPTED, neighbour, scene.message(BOB, "node3 is up"));
        }
        Sealed news = scene.message(DAVE, "node4 is up");
        alice.demand("L3", Verdict.TOO_MUCH, DAVE, news);
        scene.pass(SECOND_MILLIS * 9 / 10);
        alice.demand("L3", Verdict.ACCEPTED, DAVE, news);
    }

    @Property(tries = 8)
    @Check(rules = "L1")
    void anyPace(@ForAll("pace") List<Delivery> messages) {
        Traffic.demand("L1", Concern.TOKENS, SealConfig.defaults().withTotalRate(4), 0, messages);
    }

    @Provide
    Arbitrary<List<Delivery>> pace() {
        return Delivery.some(
                Arbitraries.just(false),
                List.of(BOB),
                List.of(BOB),
                Arbitraries.just(1),
                Arbitraries.of(0, 50, 100, 200));
    }

    @Property(tries = 8)
    @Check(rules = {"A4", "L1", "L2", "L3"})
    void anyTraffic(@ForAll("traffic") List<Delivery> messages) {
        Traffic.demand(
                "L3", Concern.TOKENS, SealConfig.defaults().withPeerRate(2).withTotalRate(5), 0, messages);
    }

    @Provide
    Arbitrary<List<Delivery>> traffic() {
        return Delivery.some(
                Arbitraries.of(false, true),
                List.of(BOB, CAROL),
                List.of(BOB, CAROL, ALICE, MALLORY),
                Arbitraries.of(1, 0, -1),
                Arbitraries.of(0, 100, 500, 900, 3_000));
    }

    /** How many of so many new messages are accepted that come in this instant from one neighbour. */
    private static int accepted(Scene scene, ObservedGate alice, String from, int messages) {
        int accepted = 0;
        for (int i = 0; i < messages; i++) {
            accepted += alice.admit(from, scene.message(from, "node3 is up")) == Verdict.ACCEPTED ? 1 : 0;
        }
        return accepted;
    }

    private static void demandBetween(String rule, int min, int max, int found, String of) {
        if (found < min || found > max) {
            String range = min == max ? String.valueOf(min) : min + " to " + max;
            throw new RuleBroken(rule, range + " accepted of " + of, String.valueOf(found));
        }
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A4")
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand("A4", history);
    }
}
