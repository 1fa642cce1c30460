package gossipkit.tests.seal;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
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
@Checks("seal")
public class SealChecks {

    private static final int MINUTE_MILLIS = 60_000;
    private static final int LONGER_THAN_A_BYTE_CAN_COUNT = 300;

    /**
     * A generated message.
     *
     * @param waitMillis how much time passes before it is sealed
     */
    public record Words(String text, int waitMillis) {}

    @Example
    @Check(rules = "S2")
    void theSignatureOnHello() {
        ObservedGate alice = Scene.begin(SealConfig.defaults()).gate(ALICE);
        alice.demandSignature(alice.seal("S2", "hello"));
    }

    /** Mallory has kept the old message. If its signature fits the new one, too, she can write such messages herself. */
    @Example
    @Check(rules = "S2")
    void theOldSignature() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        Sealed old = alice.seal("S2", "node3 leaves");
        scene.pass(MINUTE_MILLIS);
        Sealed today = alice.seal("S2", "node3 leaves");
        if (today.signature().equals(old.signature())) {
            RuleBroken broken =
                    new RuleBroken("S2", "another signature, for another number and time", "the old signature");
            boolean isNew = today.number() != old.number() || today.timeMillis() != old.timeMillis();
            throw isNew && old.signature().size() > 0 ? broken.asSymptom() : broken;
        }
    }

    @Example
    @Check(rules = "S3")
    void numbersCountMessagesAndNotTime() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        long first = alice.seal("S3", "one").number();
        demandEqual("S3", "number", first + 1, alice.seal("S3", "two").number());
        scene.pass(MINUTE_MILLIS);
        demandEqual("S3", "number", first + 2, alice.seal("S3", "three").number());
    }

    @Example
    @Check(rules = "S2")
    void lengthsCountBytes() {
        Map<String, Bytes> keys = Map.of("zo\u00e9", Bytes.utf8("key of zo\u00e9"));
        SealConfig config = SealConfig.defaults().withCluster("caf\u00e9 \u2615");
        ObservedGate zoe = Scene.begin(config).gate(new Keyring("zo\u00e9", keys));
        zoe.demandSignature(zoe.seal("S2", "\u00e7a va ?"));
        zoe.demandSignature(zoe.seal("S2", "x".repeat(LONGER_THAN_A_BYTE_CAN_COUNT)));
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndUsesNoNumber() {
        ObservedGate alice = Scene.begin(SealConfig.defaults()).gate(ALICE);
        long first = alice.seal("R1", "one").number();
        alice.demandRefused("seal(null)", gate -> gate.seal(null));
        demandEqual(
                "R1",
                "number after seal(null)",
                first + 1,
                alice.seal("R1", "two").number());
    }

    @Example
    @Check(rules = "R2")
    void gatesMadeAlikeSealAlike() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        ObservedGate bob = scene.gate(BOB);
        ObservedGate twin = scene.gate(ALICE);
        for (String text : List.of("one", "two", "three")) {
            Sealed first = alice.seal("R2", text);
            demandEqual(
                    "R2", "origin of bob's message", BOB, bob.seal("R2", text).origin());
            Sealed second = twin.seal("R2", text);
            demandEqual("R2", "number that her twin gives \"" + text + '"', first.number(), second.number());
            demandEqual("R2", "the same message from her twin", first, second);
        }
    }

    @Property(tries = 15)
    @Check(rules = {"S1", "S2", "S3"})
    void anyMessages(@ForAll("words") List<Words> all) {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        long next = -1;
        for (Words words : all) {
            scene.pass(words.waitMillis());
            Sealed sealed = alice.seal("S1", words.text());
            demandEqual("S1", "origin", ALICE, sealed.origin());
            demandEqual("S1", "payload", Bytes.utf8(words.text()), sealed.payload());
            demandEqual("S1", "timeMillis", scene.nowMillis(), sealed.timeMillis());
            if (next >= 0) {
                demandEqual("S3", "number", next, sealed.number());
            }
            alice.demandSignature(sealed);
            next = sealed.number() + 1;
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
        Histories.demand(Histories.SEALING, history);
    }
}
