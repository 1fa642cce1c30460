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
import gossipkit.tests.seal.harness.Delivery;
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

/** Task 4: a message is accepted once, whoever brings it. */
@Checks(value = "once", builtIn = true)
public class OnceChecks {

    private static final int TEN_SECONDS_MILLIS = 10_000;
    private static final int RATE = 100_000;
    private static final int WINDOW = 1_024;
    private static final int MANY = 500;

    @Example
    @Check(rules = "A3")
    void aMessageIsAcceptedOnce() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand(Verdict.ACCEPTED, BOB, up);
        alice.demand(Verdict.REPLAYED, BOB, up);
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node4 is up"));
    }

    /** Bob's farewell was true. Mallory has passed it on, and kept a copy. Now node3 is back, and she repeats it. */
    @Example
    @Check(rules = "A3")
    void theRecordedFarewell() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed farewell = scene.message(BOB, "node3 leaves");
        alice.demand(Verdict.ACCEPTED, MALLORY, farewell);
        scene.pass(TEN_SECONDS_MILLIS);
        alice.demand(Verdict.ACCEPTED, MALLORY, scene.message(BOB, "node3 is back"));
        alice.demand(Verdict.REPLAYED, MALLORY, farewell, found -> found == Verdict.ACCEPTED);
        for (List<Integer> numbers : List.of(List.of(2), List.of(1, 2, 3))) {
            Symptoms.demandReplayRefused("A3.accepted-before", SealConfig.defaults(), numbers);
        }
    }

    @Example
    @Check(rules = "A7")
    void aRepetitionMayComeFromAnotherNeighbour() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand(Verdict.ACCEPTED, CAROL, up);
        alice.demand(Verdict.REPLAYED, DAVE, up);
        alice.demand(Verdict.REPLAYED, BOB, up);
    }

    @Example
    @Check(rules = "A3")
    void aForgedCopyIsARepetition() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand(Verdict.ACCEPTED, BOB, up);
        alice.demand(Verdict.REPLAYED, MALLORY, Scene.forged(up, "node3 leaves"));
    }

    @Example
    @Check(rules = "A3")
    void herOwnMessageComesBack() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.REPLAYED, BOB, scene.message(ALICE, "node3 is up"));
    }

    @Example
    @Check(rules = "A3")
    void aThousandMessagesLaterItIsStillKnown() {
        Scene scene = Scene.begin(
                SealConfig.defaults().withWindow(WINDOW).withPeerRate(RATE).withTotalRate(RATE));
        ObservedGate alice = scene.gate(ALICE);
        Sealed farewell = scene.message(BOB, "node3 leaves");
        alice.demand(Verdict.ACCEPTED, BOB, farewell);
        for (int i = 0; i < MANY; i++) {
            for (String origin : List.of(BOB, CAROL, DAVE)) {
                alice.demand(Verdict.ACCEPTED, origin, scene.message(origin, "node4 is up"));
            }
        }
        alice.demand(Verdict.REPLAYED, MALLORY, farewell);
    }

    @Example
    @Check(rules = "R2")
    void gatesShareNothing() {
        Scene scene = Scene.begin(SealConfig.defaults());
        Sealed up = scene.message(BOB, "node3 is up");
        scene.gate(ALICE).demand(Verdict.ACCEPTED, BOB, up);
        scene.gate(CAROL).demandStillAccepted("R2", "another gate has accepted it", ALICE, up);
        scene.restart(ALICE).demandStillAccepted("R2", "another gate has accepted it", BOB, up);
    }

    @Property(tries = 8)
    @Check(rules = {"A3", "A7"})
    void anyRepetitions(@ForAll("repetitions") List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A3", "A7"), SealConfig.defaults(), Traffic.FIRST, messages);
    }

    @Provide
    Arbitrary<List<Delivery>> repetitions() {
        return Delivery.some(
                Arbitraries.just(false),
                List.of(BOB, CAROL, DAVE),
                List.of(BOB, CAROL, ALICE),
                Arbitraries.of(0, 1, -1, -2),
                Arbitraries.just(0));
    }
}
