package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Subject;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Signs the messages that the "seal" harness sends, in the subject's own format, so that a wrong format fails one task
 * and not all. If no {@link Signing} describes that format, an instance of the subject seals each message.
 */
final class SubjectFormatSigner {

    /** Reveals the subject's format. Number and time differ, so that their order in the signed bytes shows. */
    private static final Sealed PROBE = new Sealed(Scene.BOB, 9_000_000, 10_000_000, Bytes.utf8("hello"), Bytes.of());

    private final Scene scene;
    private final Signing signing;
    private final boolean sealsWithSubject;
    /** The subject's first message number minus its start time. */
    private final long numberOffset;

    private final Map<Sealed, String> signers = new HashMap<>();

    SubjectFormatSigner(Scene scene) {
        this.scene = scene;
        Keyring keys = scene.keyring(Scene.BOB);
        String cluster = scene.config().cluster();
        Sealed sample = sample(scene);
        boolean hasOwnFormat = !Signing.RULE.fits(keys, cluster, sample) && isAccepted(sample);
        signing = hasOwnFormat ? Signing.find(keys, cluster, sample) : Signing.RULE;
        numberOffset = sample.number() - PROBE.number();
        // Signing.find returns RULE if no format fits. The subject can seal only if its numbers follow its start time.
        sealsWithSubject = hasOwnFormat && signing.equals(Signing.RULE) && Math.abs(numberOffset) <= 1;
    }

    /** A message that the class under test has sealed for bob. */
    static Sealed sample(Scene scene) {
        return seal(scene.keyring(Scene.BOB), scene.config(), PROBE.number(), PROBE);
    }

    private boolean isAccepted(Sealed sample) {
        Seal peer = Subject.make(Seal.class, scene.keyring(Scene.ALICE), scene.config(), new Time(sample.timeMillis()));
        return peer.admit(Scene.address(Scene.BOB), sample) == Verdict.ACCEPTED;
    }

    /** Seals with a new instance of the subject, whose start time decides the message number (rule S4). */
    private static Sealed seal(Keyring keys, SealConfig config, long startMillis, Sealed plain) {
        Time clock = new Time(startMillis);
        Seal sealer = Subject.make(Seal.class, keys, config, clock);
        clock.pass(plain.timeMillis() - startMillis);
        return Objects.requireNonNullElse(sealer.seal(plain.payload()), plain);
    }

    /** Signs a message with the key of somebody who need not be its origin. */
    Sealed sign(String signer, String cluster, Sealed message) {
        Keyring keys = new Keyring(message.origin(), Map.of(message.origin(), Scene.keyOf(signer)));
        if (sealsWithSubject) {
            Sealed own = seal(keys, scene.config().withCluster(cluster), message.number() - numberOffset, message);
            if (own.equals(Scene.withSignature(message, own.signature()))) {
                if (cluster.equals(scene.config().cluster())) {
                    signers.put(own, signer);
                }
                return own;
            }
        }
        return Scene.withSignature(message, keys.sign(signing.bytes(cluster, message)));
    }

    /** Never calls the subject, so it is safe to use while a report is being built. */
    boolean isSignedBy(String member, Sealed message) {
        Bytes signed = signing.bytes(scene.config().cluster(), message);
        return member.equals(signers.get(message))
                || scene.keyring(Scene.ALICE).verify(member, signed, message.signature());
    }
}
