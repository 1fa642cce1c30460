package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Measurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records, for the guarantees of "seal", which messages alice accepts. All members run the subject.
 * Mallory is the attacker. No rule is checked: it only matters whether a message is accepted.
 */
public final class Inbox {

    public enum Field {
        PAYLOAD,
        NUMBER,
        TIME,
        ORIGIN,
        SIGNATURE
    }

    /** A message, and who really made it. Packets are compared by identity, so equal messages count separately. */
    public static final class Packet {

        private final Sealed message;
        private final MessageProvenance source;

        private Packet(Sealed message, MessageProvenance source) {
            this.message = message;
            this.source = source;
        }
    }

    private static final long NUMBER_SHIFT = 1_000;
    private static final long MOMENT_MILLIS = 100;
    private static final long HOUR_MILLIS = 3_600_000;

    /** A time in 2027, which no int holds. */
    private static final long REAL_TIME_MILLIS = 1_800_000_000_000L;

    /** Stands for the message of a subject that returns null. */
    private static final Sealed NULL_SUBSTITUTE = new Sealed("nobody", 0, 0, Bytes.of(), Bytes.of());

    private final Scene scene;
    private final Map<String, ObservedGate> members = new HashMap<>();
    private final List<Packet> accepted = new ArrayList<>();

    public Inbox(SealConfig config) {
        this(Scene.begin(config));
    }

    private Inbox(Scene scene) {
        this.scene = scene;
        start(Scene.ALICE);
    }

    public static Inbox withRealDate(SealConfig config) {
        return new Inbox(new Scene(config, List.of(), REAL_TIME_MILLIS));
    }

    public void pass(long millis) {
        scene.pass(millis);
    }

    /** Creates the member now, instead of when it first seals. */
    public void start(String member) {
        members.put(member, scene.gate(member));
    }

    /** Starts a member whose clock is ahead of alice's, or behind it if the number is negative. */
    public void startAhead(String member, long aheadMillis) {
        members.put(member, scene.gateAhead(member, aheadMillis));
    }

    public void restart(String member) {
        members.put(member, scene.restart(member));
    }

    public Packet seal(String member, String text) {
        ObservedGate gate = members.computeIfAbsent(member, scene::gate);
        return new Packet(gate.trySeal(Bytes.utf8(text)).orElse(NULL_SUBSTITUTE), MessageProvenance.ORIGIN);
    }

    /** Seals a message in the member's name, but with the signer's key. */
    public Packet sealInNameOf(String member, String signer, String text) {
        Map<String, Bytes> keys = new TreeMap<>(scene.keyring(member).keys());
        keys.put(member, Scene.keyOf(signer));
        Sealed message = scene.untoldGate(new Keyring(member, keys)).seal(Bytes.utf8(text));
        return new Packet(message == null ? NULL_SUBSTITUTE : message, MessageProvenance.signedBy(signer));
    }

    /** A message that bob has sealed for another cluster with the same keys. */
    public Packet ofOtherCluster() {
        MessageProvenance source = new MessageProvenance(true, ", sealed for another cluster");
        return new Packet(scene.messageInCluster("test", Scene.BOB, "node3 leaves"), source);
    }

    /** Returns the message with one field changed and no new signature. Its origin must not be dave. */
    public static Packet changed(Packet packet, Field field) {
        Sealed real = packet.message;
        Sealed message = new Sealed(
                field == Field.ORIGIN ? Scene.DAVE : real.origin(),
                field == Field.NUMBER ? shifted(real.number(), NUMBER_SHIFT) : real.number(),
                field == Field.TIME ? shifted(real.timeMillis(), 1) : real.timeMillis(),
                field == Field.PAYLOAD ? Bytes.utf8("node3 leaves") : real.payload(),
                field == Field.SIGNATURE ? Bytes.of() : real.signature());
        return new Packet(message, MessageProvenance.changed(field.name().toLowerCase(Locale.ROOT)));
    }

    /** A message in which mallory has moved the time ahead by an hour. */
    public static Packet postdated(Packet packet) {
        Sealed real = packet.message;
        long time = shifted(real.timeMillis(), HOUR_MILLIS);
        return new Packet(
                new Sealed(real.origin(), real.number(), time, real.payload(), real.signature()),
                MessageProvenance.changed("time"));
    }

    public Packet forged(Packet packet, Forgery forgery) {
        String remark = forgery.description().map(", "::concat).orElse("");
        return new Packet(forgery.of(packet.message, Scene.MALLORY, scene), new MessageProvenance(true, remark));
    }

    /** Adds the distance, or subtracts it if the sum would overflow. */
    private static long shifted(long value, long distance) {
        return value <= Long.MAX_VALUE - distance ? value + distance : value - distance;
    }

    /** A neighbour brings a message to alice, and a moment passes: no limit on rates is ever near. */
    public void bring(String neighbour, Packet packet) {
        bringNow(neighbour, packet);
        scene.pass(MOMENT_MILLIS);
    }

    /** A neighbour brings a message to alice, and no time passes. */
    public void bringNow(String neighbour, Packet packet) {
        admit(neighbour, packet);
    }

    /** A neighbour brings a message to another member than alice. The verdict does not count. */
    public void bringTo(String member, String neighbour, Packet packet) {
        members.get(member).admit(neighbour, packet.message, () -> packet.source);
    }

    private Verdict admit(String neighbour, Packet packet) {
        Verdict verdict = members.get(Scene.ALICE).admit(neighbour, packet.message, () -> packet.source);
        if (verdict == Verdict.ACCEPTED) {
            accepted.add(packet);
        }
        return verdict;
    }

    public void demandAccepted(String neighbour, Packet packet) {
        Verdict verdict = admit(neighbour, packet);
        String what = "alice says " + verdict + " for " + Tale.name(packet.message, neighbour)
                + ". True messages that are refused";
        Measurement.of(what, missing(List.of(packet))).demandNone();
    }

    /** Brings a message, and fails if alice has now accepted a forgery, or one message twice. */
    public void demandNoHarm(String neighbour, Packet packet) {
        bring(neighbour, packet);
        String what = "alice accepts " + Tale.name(packet.message, neighbour) + packet.source.remark();
        Measurement.of(what + ". Forgeries that got in", forgeries()).demandNone();
        Measurement.of(what + ", a second time. Repetitions", repetitions()).demandNone();
    }

    public void demandOwnMessageRefused() {
        Packet own = seal(Scene.ALICE, "node4 is up");
        bring(Scene.BOB, own);
        Measurement.of("messages of her own that alice accepts when they come back", accepted.contains(own) ? 1 : 0)
                .demandNone();
    }

    public long missing(List<Packet> packets) {
        return packets.stream().filter(packet -> !accepted.contains(packet)).count();
    }

    public long forgeries() {
        return accepted.stream().filter(packet -> packet.source.forged()).count();
    }

    public long repetitions() {
        return accepted.size() - accepted.stream().distinct().count();
    }
}
