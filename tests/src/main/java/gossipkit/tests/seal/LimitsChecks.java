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
import gossipkit.tests.Referee;
import gossipkit.tests.seal.harness.Concern;
import gossipkit.tests.seal.harness.Delivery;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import gossipkit.tests.seal.harness.Traffic;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 8: no neighbour can make a gate check more signatures than its share. */
@Checks(value = "limits", builtIn = true)
public class LimitsChecks {

    private static final SealConfig TEN_EACH = SealConfig.defaults().withPeerRate(10);
    private static final int SECOND_MILLIS = 1_000;

    /** Longer than an int can count in milliseconds. */
    private static final long MONTH_MILLIS = 25L * 24 * 3_600_000;

    @Example
    @Check(rules = "L2")
    void eachNeighbourHasItsShare() {
        ObservedGate alice = Scene.begin(TEN_EACH).gate(ALICE);
        alice.demandBurst(BOB, 30);
        alice.demandBurst(CAROL, 30);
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
                Verdict.ACCEPTED, CAROL, up, found -> found == Verdict.TOO_MUCH && scene.isAcceptedAlone(CAROL, up));
        Symptoms.demandHeardInFloods();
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
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node3 is up"));
    }

    @Example
    @Check(rules = "L2")
    void allTogetherHaveOneShareToo() {
        ObservedGate alice = Scene.begin(TEN_EACH.withTotalRate(15)).gate(ALICE);
        alice.demandBurst(BOB, 12);
        alice.demandBurst(CAROL, 12);
        alice.demandBurst(DAVE, 2);
    }

    @Example
    @Check(rules = "L1")
    void tokensComeEvenly() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(20));
        ObservedGate alice = scene.gate(ALICE);
        alice.demandBurst(BOB, 22);
        scene.pass(SECOND_MILLIS / 2);
        alice.demandBurst(BOB, 22);
        scene.pass(SECOND_MILLIS);
        alice.demandBurst(BOB, 22);
        scene.pass(60 * SECOND_MILLIS);
        alice.demandBurst(BOB, 22);

        // The lowest rates, since a correct class may add the tokens of a month one at a time.
        Scene quiet = Scene.begin(SealConfig.defaults().withPeerRate(1).withTotalRate(1));
        ObservedGate dave = quiet.gate(DAVE);
        dave.demandBurst(BOB, 3);
        quiet.pass(MONTH_MILLIS);
        dave.demandBurst(BOB, 3);
    }

    @Example
    @Check(rules = "A4")
    void forgeriesArePaidFor() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand(Verdict.FORGED, MALLORY, Scene.forged(up, "node3 leaves"));
        alice.demand(Verdict.FORGED, MALLORY, Scene.forged(up, "node4 leaves"));
        alice.demand(Verdict.TOO_MUCH, MALLORY, Scene.forged(up, "node5 leaves"));
        alice.demand(Verdict.TOO_MUCH, MALLORY, up);
        scene.pass(SECOND_MILLIS);
        alice.demand(Verdict.ACCEPTED, MALLORY, up);
    }

    @Example
    @Check(rules = "L3")
    void whatIsNotCheckedIsFree() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        Sealed old = scene.message(BOB, 2, "node4 is up", MONTH_MILLIS / 1_000);
        alice.demand(Verdict.ACCEPTED, BOB, up);
        for (int i = 0; i < 3; i++) {
            alice.demand(Verdict.REPLAYED, BOB, up);
            alice.demand(Verdict.STALE, BOB, old);
            alice.demand(Verdict.STRANGER, BOB, scene.message(MALLORY, "node3 leaves"));
        }
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node5 is up"));
    }

    /** Dave comes when all tokens of the day are gone. His own is still there when others have come. */
    @Example
    @Check(rules = "L3")
    void whoFindsNoneForAllKeepsHisOwn() {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(1).withTotalRate(3));
        ObservedGate alice = scene.gate(ALICE);
        for (String neighbour : List.of(BOB, CAROL, MALLORY)) {
            alice.demand(Verdict.ACCEPTED, neighbour, scene.message(BOB, "node3 is up"));
        }
        Sealed news = scene.message(DAVE, "node4 is up");
        alice.demand(Verdict.TOO_MUCH, DAVE, news);
        scene.pass(SECOND_MILLIS * 9 / 10);
        alice.demand(Verdict.ACCEPTED, DAVE, news);
    }

    @Property(tries = 8)
    @Check(rules = {"A4", "L1", "L2", "L3"})
    void anyPace(@ForAll("pace") List<Delivery> messages) {
        demandLimits(SealConfig.defaults().withTotalRate(4), messages);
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
        demandLimits(SealConfig.defaults().withPeerRate(2).withTotalRate(5), messages);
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

    @Property(tries = Histories.COUNT)
    @Check(rules = {"A4", "L1", "L2", "L3"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.TOKENS, history);
    }

    private static void demandLimits(SealConfig config, List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A4", "L1", "L2", "L3"), config, 0, messages);
    }
}
