package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A gate of the class under test. Its calls are told in the tale of its scene. */
public final class ObservedGate {

    private static final int DIGITS_TOLD = 6;

    private final Keyring keys;
    private final Seal gate;
    private final Scene scene;
    private final GateLog log;

    ObservedGate(Keyring keys, Seal gate, Scene scene) {
        this.keys = keys;
        this.gate = gate;
        this.scene = scene;
        this.log = new GateLog(keys.self(), scene.config());
    }

    /**
     * Seals a message.
     *
     * @param rule the rule that is broken if nothing comes back
     */
    public Sealed seal(String rule, String text) {
        return seal(rule, Bytes.utf8(text));
    }

    /** The same with any payload. */
    Sealed seal(String rule, Bytes payload) {
        return trySeal(payload).orElseThrow(() -> new RuleBroken(rule, "a sealed message", "null"));
    }

    /** Empty if the gate returns null. */
    Optional<Sealed> trySeal(Bytes payload) {
        String call = "seal(" + Tale.text(payload) + ") -> ";
        Holdings.takeOffer();
        Sealed sealed;
        try {
            sealed = gate.seal(payload);
        } catch (Throwable thrown) {
            scene.tale().called(keys.self(), call + "threw an exception");
            throw thrown;
        }
        scene.tale().called(keys.self(), call + told(sealed));
        return Optional.ofNullable(sealed);
    }

    /** The first digits of a signature are enough to tell two apart. */
    private static String told(Sealed sealed) {
        if (sealed == null) {
            return "null";
        }
        String signature = sealed.signature().hex();
        return "number " + sealed.number() + ", signature "
                + signature.substring(0, Math.min(DIGITS_TOLD, signature.length())) + "...";
    }

    /** What the gate says of a message that somebody brings. */
    public Verdict admit(String from, Sealed message) {
        // It calls the class under test the first time, which must not happen when the story is read.
        scene.signing();
        Verdict verdict = admit(from, message, () -> scene.sourceOf(message));
        log.add(scene.nowMillis(), from, message, verdict);
        return verdict;
    }

    /** The same without a look at the rules. */
    Verdict admit(String from, Sealed message, Supplier<Source> source) {
        String answer = "threw an exception";
        try {
            Verdict verdict = gate.admit(Scene.address(from), message);
            answer = String.valueOf(verdict);
            return verdict;
        } finally {
            scene.tale().brought(from, keys.self(), message, source, answer);
        }
    }

    /**
     * Somebody brings a message.
     *
     * @throws RuleBroken blaming that rule, if the gate says something else of it
     */
    public void demand(String rule, Verdict expected, String from, Sealed message) {
        demand(rule, expected, from, message, found -> false);
    }

    /** @param isSymptom whether a wrong verdict shows the classic mistake that the check looks for */
    public void demand(String rule, Verdict expected, String from, Sealed message, Predicate<Verdict> isSymptom) {
        Verdict found = admit(from, message);
        if (found != expected) {
            RuleBroken broken = new RuleBroken(
                    rule,
                    expected + " for " + message.origin() + "'s message " + message.number() + ", " + Tale.text(message)
                            + ", from " + from,
                    String.valueOf(found));
            throw isSymptom.test(found) ? broken.asSymptom() : broken;
        }
    }

    /**
     * The signature of a message that this gate has sealed is on the bytes of rule S2.
     *
     * @throws RuleBroken blaming S2, if it is not
     */
    public void demandSignature(Sealed sealed) {
        String cluster = scene.config().cluster();
        Signing found = Signing.find(keys, cluster, sealed);
        if (!found.fits(keys, cluster, sealed)) {
            throw new RuleBroken("S2", expectedSignature(cluster, sealed), "a signature on something else");
        } else if (!found.equals(Signing.RULE)) {
            throw new RuleBroken("S2", expectedSignature(cluster, sealed), "a signature on " + found);
        }
    }

    private static String expectedSignature(String cluster, Sealed sealed) {
        return "a signature on " + Signing.RULE.text(cluster, sealed);
    }

    /**
     * A call with null is refused.
     *
     * @param call as a learner would write it
     * @throws RuleBroken blaming R1, if it is not
     */
    public void demandRefused(String call, Consumer<Seal> withNull) {
        Holdings.takeOffer();
        String outcome = "no exception";
        try {
            withNull.accept(gate);
        } catch (NullPointerException refused) {
            outcome = "NullPointerException";
        }
        scene.tale().called(keys.self(), call + " -> " + outcome);
        if (!outcome.equals("NullPointerException")) {
            throw new RuleBroken("R1", call + " to throw a NullPointerException", outcome);
        }
    }
}
