package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.net.Bytes;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Referee;
import gossipkit.tests.Trial;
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

/** Task 3: only members can speak, and nobody can change what they say. */
@Checks(value = "forged", builtIn = true)
public class ForgedChecks {

    /** What mallory may change of a message. */
    public enum Change {
        PAYLOAD,
        NUMBER,
        TIME,
        SIGNATURE,
        ORIGIN
    }

    /** Mallory changes a message of bob's. If alice believes it, she removes a healthy member. */
    @Example
    @Check(rules = "A5")
    void theForgedFarewell() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node3 is up"));
        Sealed next = scene.message(BOB, "node4 is up");
        alice.demand(Verdict.FORGED, MALLORY, Scene.forged(next, "node3 leaves"));
    }

    @Example
    @Check(rules = "A1")
    void whoIsNoMemberIsAStranger() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.STRANGER, MALLORY, scene.message(MALLORY, "node3 leaves"));
        alice.demand(Verdict.STRANGER, BOB, scene.message(MALLORY, "node3 leaves"));
        alice.demand(Verdict.ACCEPTED, MALLORY, scene.message(BOB, "node3 is up"));
    }

    /** The test cluster has the same members and keys. There, node3 may leave at any time. */
    @Example
    @Check(rules = "S2")
    void theTestClusterDoesNotCount() {
        Scene scene = Scene.begin(SealConfig.defaults().withCluster("live"));
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node3 is up"));
        alice.demand(Verdict.FORGED, MALLORY, scene.messageInCluster("test", BOB, "node3 leaves"));
    }

    @Property(tries = 5)
    @Check(rules = "S2")
    void nothingCanBeChanged(@ForAll Change change) {
        Symptoms.demandOldSignatureRefused();
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        alice.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, "node3 is up"));
        Sealed message = scene.message(BOB, "node4 is up");
        alice.demand(Verdict.FORGED, MALLORY, changed(message, change));
    }

    private static Sealed changed(Sealed bobs, Change change) {
        return switch (change) {
            case PAYLOAD -> Scene.forged(bobs, "node3 leaves");
            case NUMBER -> new Sealed(BOB, bobs.number() + 1, bobs.timeMillis(), bobs.payload(), bobs.signature());
            case TIME -> new Sealed(BOB, bobs.number(), bobs.timeMillis() - 1, bobs.payload(), bobs.signature());
            case SIGNATURE -> Scene.withSignature(bobs, Bytes.of());
            case ORIGIN -> new Sealed(CAROL, bobs.number(), bobs.timeMillis(), bobs.payload(), bobs.signature());
        };
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndNothingElseThrows() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed message = scene.message(BOB, "node3 is up");
        alice.demandRefused("admit(null, message)", gate -> gate.admit(null, message));
        alice.demandRefused("admit(from, null)", gate -> gate.admit(Scene.address(BOB), null));
        if (scene.isAcceptedAlone(BOB, scene.message(CAROL, "node3 is up"))) {
            alice.demandStillAccepted("R1", "calls with null came before", BOB, message);
        } else {
            alice.demand(Verdict.ACCEPTED, BOB, message);
        }
        alice.admit(BOB, new Sealed(BOB, Long.MAX_VALUE, Long.MAX_VALUE, Bytes.of(), Bytes.of()));
        alice.admit(BOB, new Sealed("\u2615", 0, 0, Bytes.of(), message.signature()));
    }

    @Property(tries = 8)
    @Check(rules = {"A1", "A5"})
    void anyMessages(@ForAll("messages") List<Delivery> messages) {
        Traffic.demand(Referee.ofRules("A1", "A5"), SealConfig.defaults(), Traffic.FIRST, messages);
    }

    /** Each is the next one of its origin: whether it has come before is not asked yet. */
    @Provide
    Arbitrary<List<Delivery>> messages() {
        return Delivery.some(
                Arbitraries.of(false, true),
                List.of(BOB, CAROL),
                List.of(BOB, CAROL, MALLORY),
                Arbitraries.just(1),
                Arbitraries.just(0));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A1")
    void anyHistoryOfStrangers(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.STRANGERS, history);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A5")
    void anyHistoryOfSignatures(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.SIGNATURES, history);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "R1")
    void noHistoryBreaksAGate(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.ROBUSTNESS, history);
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = "R1")
    void anyCarelessCaller(@ForAll("mixed") List<Move> steps) {
        Histories.trial(steps).demandRobustness();
    }

    @Provide
    Arbitrary<List<Move>> mixed() {
        return Histories.mixed();
    }
}
