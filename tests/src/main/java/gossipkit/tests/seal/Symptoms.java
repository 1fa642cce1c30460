package gossipkit.tests.seal;

import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.net.Bytes;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import java.util.List;
import java.util.function.Function;

/** Tests the learner's {@code Seal} for the classic mistakes of "seal". Other bugs are left to other checks. */
final class Symptoms {

    private static final String UP = "node3 is up";
    private static final String LEAVE_TEXT = "node3 leaves";
    private static final int FLOOD_MESSAGES = 8;
    private static final int HOUR_MILLIS = 3_600_000;

    private Symptoms() {}

    /** Mistake A: a forgery's number is remembered, and blocks ("poisons") bob's first, next or late message. */
    static void demandNoPoison() {
        for (List<Integer> earlier : List.of(List.<Integer>of(), List.of(1), List.of(1, 3))) {
            for (String forger : List.of(MALLORY, BOB)) {
                demandNoPoison(earlier, forger, 2);
                demandNoPoison(earlier, forger, 1_000_000);
            }
        }
        demandNoPoisonOfUnchecked(0);
        demandNoPoisonOfUnchecked(HOUR_MILLIS);
    }

    /** The last forgery is refused before its signature matters: mallory is over her rate limit, or it is too old. */
    private static void demandNoPoisonOfUnchecked(long ageMillis) {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2));
        ObservedGate alice = scene.gate(ALICE);
        for (int number = 1; number <= 4; number++) {
            if (alice.admit(MALLORY, Scene.forged(scene.message(BOB, number, UP, ageMillis), LEAVE_TEXT))
                    == Verdict.ACCEPTED) {
                return;
            }
        }
        alice.demandNotPoisoned(BOB, scene.message(BOB, 4, UP));
    }

    /** Bob's messages with the {@code earlier} numbers arrive, then a forgery, then his genuine message 2. */
    private static void demandNoPoison(List<Integer> earlier, String forger, long forgedNumber) {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        earlier.forEach(number -> alice.admit(BOB, scene.message(BOB, number, UP)));
        if (alice.admit(forger, Scene.forged(scene.message(BOB, forgedNumber, UP), LEAVE_TEXT)) == Verdict.FORGED) {
            alice.demandNotPoisoned(BOB, scene.message(BOB, 2, UP));
        }
    }

    /** Mistake B: a replay is accepted while it is recent. Bob's messages with these numbers arrive, then 2 again. */
    static void demandReplayRefused(String clause, SealConfig config, List<Integer> numbers) {
        Scene scene = Scene.begin(config);
        ObservedGate alice = scene.gate(ALICE);
        Sealed farewell = scene.message(BOB, 2, LEAVE_TEXT);
        for (int number : numbers) {
            if (alice.admit(BOB, number == 2 ? farewell : scene.message(BOB, number, UP)) != Verdict.ACCEPTED) {
                return;
            }
        }
        for (long pause : List.of(0L, config.maxAge().toMillis() - 1_000)) {
            scene.pass(pause);
            for (String neighbour : List.of(BOB, MALLORY)) {
                Verdict found = alice.admit(neighbour, farewell);
                demandNoSymptom(
                        clause,
                        found == Verdict.ACCEPTED,
                        "REPLAYED for bob's message 2, which was accepted before",
                        found);
            }
            alice.admit(CAROL, scene.message(CAROL, UP));
        }
    }

    /** Returns false for a subject that has not solved task 4, so that no later task is blamed for that. */
    static boolean refusesRepetitions() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed up = scene.message(BOB, UP);
        return alice.admit(BOB, up) == Verdict.ACCEPTED && alice.admit(BOB, up) == Verdict.REPLAYED;
    }

    /** Mistake C in {@code seal}: an old signature fits a new message. The messages differ in only one field. */
    static void demandNewSignatures() {
        for (String text : List.of("node3 leaves at ", "node3 leaves. ".repeat(25))) {
            Scene scene = Scene.begin(SealConfig.defaults());
            ObservedGate alice = scene.gate(ALICE);
            ObservedGate twin = scene.gate(ALICE);
            Sealed old = alice.seal(text + 1);
            demandOtherSignature(old, alice.seal(text + 1), "number");
            demandOtherSignature(old, scene.gate(ALICE).seal(text + 2), "payload");
            scene.pass(60_000);
            demandOtherSignature(old, twin.seal(text + 1), "time");
        }
    }

    private static void demandOtherSignature(Sealed old, Sealed other, String field) {
        boolean fits = !other.equals(old) && other.signature().equals(old.signature());
        demandNoSymptom(
                "S2.all-fields",
                fits,
                "another signature for a message with another " + field,
                "that of the first message");
    }

    /** Mistake C in {@code admit}: an old signature is accepted, by a subject that does verify signatures. */
    static void demandOldSignatureRefused() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed old = scene.message(BOB, LEAVE_TEXT);
        alice.admit(BOB, old);
        Bytes guess = Bytes.of(new byte[old.signature().size()]);
        if (alice.admit(MALLORY, Scene.withSignature(scene.message(BOB, LEAVE_TEXT), guess)) == Verdict.FORGED) {
            Verdict found = alice.admit(MALLORY, Scene.withSignature(scene.message(BOB, LEAVE_TEXT), old.signature()));
            demandNoSymptom(
                    "S2.all-fields",
                    found == Verdict.ACCEPTED,
                    "FORGED for bob's message 3, which has the signature of his message 1",
                    found);
        }
    }

    /** Mistake D: one neighbour can silence all others. Tests a flood of each kind of message. */
    static void demandHeardInFloods() {
        List<Function<Scene, Sealed>> floods = List.of(
                scene -> Scene.forged(scene.message(CAROL, UP), LEAVE_TEXT),
                scene -> scene.message(BOB, UP),
                scene -> scene.message(BOB, 1, UP),
                scene -> scene.message(BOB, 1, UP, HOUR_MILLIS),
                scene -> scene.message(MALLORY, LEAVE_TEXT));
        if (!isCarolSilenced(floods.get(0), 0)) {
            for (Function<Scene, Sealed> flood : floods) {
                demandNoSymptom(
                        "L3.a-flood-silences-nobody",
                        isCarolSilenced(flood, FLOOD_MESSAGES),
                        "ACCEPTED for carol's message, since mallory gets only 2 of the 6 tokens of a second",
                        Verdict.TOO_MUCH);
            }
        }
    }

    private static boolean isCarolSilenced(Function<Scene, Sealed> flood, int messages) {
        Scene scene = Scene.begin(SealConfig.defaults().withPeerRate(2).withTotalRate(6));
        ObservedGate alice = scene.gate(ALICE);
        for (int wave = 0; wave < 2; wave++) {
            for (int i = 0; i < messages; i++) {
                alice.admit(MALLORY, flood.apply(scene));
            }
            if (alice.admit(CAROL, scene.message(CAROL, UP)) == Verdict.TOO_MUCH) {
                return true;
            }
            scene.pass(1_000);
        }
        return false;
    }
}
