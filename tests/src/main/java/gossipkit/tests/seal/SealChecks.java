package gossipkit.tests.seal;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Subject;
import gossipkit.tests.seal.harness.Concern;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 1: a message is numbered, and its signature covers all that the receiver relies on. */
@Checks(value = "seal", builtIn = true)
public class SealChecks {

    private static final int MINUTE_MILLIS = 60_000;
    private static final int LONGER_THAN_A_BYTE_CAN_COUNT = 300;

    /**
     * A generated message.
     *
     * @param waitMillis how much time passes before it is sealed
     */
    public record Words(String text, int waitMillis) implements Simplifiable<Words> {

        @Override
        public List<Words> simpler() {
            return List.of(new Words("node3 is up", waitMillis), new Words(text, 0));
        }
    }

    @Example
    @Check(rules = "S2")
    void theSignatureOnHello() {
        ObservedGate alice = Scene.begin(SealConfig.defaults()).gate(ALICE);
        alice.demandSignature(alice.seal("hello"));
    }

    /** Mallory has kept the old message. If its signature fits the new one, too, she can write such messages herself. */
    @Example
    @Check(rules = "S2")
    void theOldSignature() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed old = alice.seal("node3 leaves");
        scene.pass(MINUTE_MILLIS);
        Sealed today = alice.seal("node3 leaves");
        if (today.signature().equals(old.signature())) {
            RuleBroken broken = new RuleBroken(
                    "S2.all-fields", "another signature, for another number and time", "the old signature");
            boolean isNew = today.number() != old.number() || today.timeMillis() != old.timeMillis();
            throw isNew && old.signature().size() > 0 ? broken.asSymptom() : broken;
        }
        Symptoms.demandNewSignatures();
    }

    @Example
    @Check(rules = "S3")
    void numbersCountMessagesAndNotTime() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        long first = alice.seal("one").number();
        demandEqual("S3", "number", first + 1, alice.seal("two").number());
        scene.pass(MINUTE_MILLIS);
        demandEqual("S3", "number", first + 2, alice.seal("three").number());
    }

    @Example
    @Check(rules = "S2")
    void lengthsCountBytes() {
        Map<String, Bytes> keys = Map.of("zo\u00e9", Bytes.utf8("key of zo\u00e9"));
        SealConfig config = SealConfig.defaults().withCluster("caf\u00e9 \u2615");
        ObservedGate zoe = Scene.begin(config).gate(new Keyring("zo\u00e9", keys));
        zoe.demandSignature(zoe.seal("\u00e7a va ?"));
        zoe.demandSignature(zoe.seal("x".repeat(LONGER_THAN_A_BYTE_CAN_COUNT)));
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndUsesNoNumber() {
        ObservedGate alice = Scene.begin(SealConfig.defaults()).gate(ALICE);
        long first = alice.seal("one").number();
        alice.demandRefused("seal(null)", gate -> gate.seal(null));
        long second = alice.seal("two").number();
        demandEqual(second == first + 1 || countsRightly() ? "R1" : "S3", "number after seal(null)", first + 1, second);
    }

    /** A control run without null. The report does not draw it. */
    private static boolean countsRightly() {
        Seal gate = Subject.make(
                Seal.class,
                new Keyring(ALICE, Map.of(ALICE, Bytes.utf8("key"))),
                SealConfig.defaults(),
                InstantSource.fixed(Instant.EPOCH));
        return gate.seal(Bytes.of()).number() + 1 == gate.seal(Bytes.of()).number();
    }

    @Example
    @Check(rules = "R2")
    void gatesMadeAlikeSealAlike() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        ObservedGate bob = scene.gate(BOB);
        ObservedGate twin = scene.gate(ALICE);
        for (String text : List.of("one", "two", "three")) {
            Sealed first = alice.seal(text);
            demandEqual(
                    "S1.origin-and-payload",
                    "origin of bob's message",
                    BOB,
                    bob.seal(text).origin());
            Sealed second = twin.seal(text);
            demandEqual("R2", "the same number from a second gate of alice", first.number(), second.number());
            demandEqual("R2", "the same message from a second gate of alice", first, second);
        }
    }

    @Property(tries = 15)
    @Check(rules = {"S1", "S2", "S3"})
    void anyMessages(@ForAll("words") List<Words> all) {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        for (Words words : all) {
            scene.pass(words.waitMillis());
            alice.demandSealed(Bytes.utf8(words.text()));
        }
    }

    @Provide
    Arbitrary<List<Words>> words() {
        return Combinators.combine(
                        Arbitraries.of("", "node3 is up", "node3 leaves", "\u00e9t\u00e9"),
                        Arbitraries.integers().between(0, MINUTE_MILLIS))
                .as(Words::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(10);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"S1", "S2", "S3"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.SEALING, history);
    }
}
