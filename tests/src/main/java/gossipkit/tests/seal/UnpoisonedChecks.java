package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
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

/** Task 6: a message that is refused leaves nothing behind. */
@Checks(value = "unpoisoned", builtIn = true)
public class UnpoisonedChecks {

    private static final long FAR = 1_000_000;
    private static final int MINUTE_MILLIS = 60_000;

    /** Mallory's forgery is refused, as it should be. Then the true message comes, with the same number, and counts. */
    @Example
    @Check(rules = "A6")
    void theForgeryComesFirst() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        alice.demand(Verdict.FORGED, MALLORY, Scene.forged(up, "node3 leaves"));
        demandNotShutOut(scene, alice, up);
    }

    /** The forgery is to blame only if a gate that has not seen it accepts the message. */
    private static void demandNotShutOut(Scene scene, ObservedGate alice, Sealed up) {
        alice.demand(Verdict.ACCEPTED, BOB, up, found -> found == Verdict.REPLAYED && scene.isAcceptedAlone(BOB, up));
    }

    /** Only the true message is remembered. If a forgery is accepted, that is another mistake. */
    @Example
    @Check(rules = "A6")
    void aForgeryFromFarAheadSilencesNobody() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, "node3 is up");
        Sealed ahead = new Sealed(BOB, up.number() + FAR, up.timeMillis(), up.payload(), up.signature());
        if (alice.admit(MALLORY, ahead) == Verdict.FORGED) {
            demandNotShutOut(scene, alice, up);
            alice.demand(Verdict.REPLAYED, BOB, up);
        }
        Symptoms.demandNoPoison();
    }

    /** Whether the first verdict is right is asked in the next task. */
    @Example
    @Check(rules = "A6")
    void whatComesTooEarlyMayComeAgain() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed early = scene.message(BOB, 1, "node3 is up", -MINUTE_MILLIS);
        Verdict first = alice.admit(BOB, early);
        scene.pass(MINUTE_MILLIS);
        if (first != Verdict.ACCEPTED) {
            alice.demand(Verdict.ACCEPTED, BOB, early);
        }
    }

    @Property(tries = 8)
    @Check(rules = "A6")
    void anyForgeries(@ForAll("forgeries") List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A6"), SealConfig.defaults(), 0, messages);
    }

    /** True messages come in their order. */
    @Provide
    Arbitrary<List<Delivery>> forgeries() {
        return Delivery.some(
                Arbitraries.of(false, true),
                List.of(BOB, CAROL),
                List.of(BOB, CAROL),
                Arbitraries.of(0, 1, 5),
                Arbitraries.just(0));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A6")
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.POISON, history);
    }
}
