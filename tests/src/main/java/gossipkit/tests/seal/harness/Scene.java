package gossipkit.tests.seal.harness;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster of four members, and mallory, who is none. Members whose gates are not under test are played: they sign as
 * the class under test does. Time passes alike for all.
 */
public final class Scene {

    public static final String ALICE = "alice";
    public static final String BOB = "bob";
    public static final String CAROL = "carol";
    public static final String DAVE = "dave";

    /** An attacker. She hears everything, and can send anything to anybody, but has only a key of her own. */
    public static final String MALLORY = "mallory";

    private static final List<String> MEMBERS = List.of(ALICE, BOB, CAROL, DAVE);
    private static final Bytes UNSIGNED = Bytes.of();
    private static final int PORT = 7946;

    private final SealConfig config;
    private final List<String> members;
    private final Time time;
    private final Tale tale;
    private final Map<String, Long> lastNumbers = new HashMap<>();
    private final Map<String, Keyring> keyrings = new HashMap<>();
    private SubjectFormatSigner signer;

    /** Most messages come as soon as they are signed: this saves verifying them. */
    private Sealed lastGenuine;

    /** Begins a scene with more members than the four, and a clock that shows that time. */
    Scene(SealConfig config, List<String> more, long beginMillis) {
        this.config = config;
        this.members = Stream.concat(MEMBERS.stream(), more.stream()).toList();
        this.time = new Time(beginMillis);
        this.tale = new Tale(header(config, beginMillis), time);
        Subject.began(tale);
    }

    /** A new scene, which the report draws if the check fails. */
    public static Scene begin(SealConfig config) {
        return new Scene(config, List.of(), Time.USUAL_BEGIN_MILLIS);
    }

    /** Without this, a gate that always says the same would pass: its runs end at a mistake of another concern. */
    static void demandBasics() {
        Scene plain = begin(SealConfig.defaults());
        ObservedGate gate = plain.gate(ALICE);
        Sealed ofMember = plain.message(BOB, "node3 is up");
        Sealed ofStranger = plain.message(MALLORY, "node3 leaves");
        if (gate.admit(BOB, ofMember) == gate.admit(BOB, ofStranger)) {
            ObservedGate again = begin(SealConfig.defaults()).gate(ALICE);
            again.demand(Verdict.ACCEPTED, BOB, ofMember);
            again.demand(Verdict.STRANGER, BOB, ofStranger);
        }
    }

    private static String header(SealConfig config, long beginMillis) {
        return "cluster " + config.cluster() + ", window " + config.window() + ", maxAge "
                + config.maxAge().toMillis() + " ms, peerRate " + config.peerRate() + ", totalRate "
                + config.totalRate()
                + (beginMillis == Time.USUAL_BEGIN_MILLIS ? "" : ", the clock starts at " + beginMillis + " ms");
    }

    /** A new gate of the class under test, for that member. */
    public ObservedGate gate(String member) {
        return gate(keyring(member));
    }

    /** A new gate of the class under test, with that keyring. */
    public ObservedGate gate(Keyring keys) {
        return new ObservedGate(keys, untoldGate(keys), this);
    }

    /** A new gate for that member, whose clock is ahead of the scene's, or behind it if the number is negative. */
    ObservedGate gateAhead(String member, long aheadMillis) {
        tale.noted(member, "its clock is " + Math.abs(aheadMillis) + (aheadMillis < 0 ? " ms behind" : " ms ahead"));
        InstantSource clock = InstantSource.offset(time, Duration.ofMillis(aheadMillis));
        return new ObservedGate(keyring(member), Subject.make(Seal.class, keyring(member), config, clock), this);
    }

    /** A new gate whose calls the tale leaves out. */
    Seal untoldGate(Keyring keys) {
        return Subject.make(Seal.class, keys, config, time);
    }

    /** The process of that member ends, and a new one begins. */
    public ObservedGate restart(String member) {
        tale.noted(member, "restarts");
        return gate(member);
    }

    /** Time passes, for all. */
    public void pass(long millis) {
        time.pass(millis);
    }

    /** What the clock shows, in milliseconds since 1970. */
    public long nowMillis() {
        return time.millis();
    }

    /** The next message of somebody, sealed now. */
    public Sealed message(String origin, String text) {
        return message(origin, lastNumbers.getOrDefault(origin, 0L) + 1, text);
    }

    /** A message with that number, sealed now. */
    public Sealed message(String origin, long number, String text) {
        return message(origin, number, text, 0);
    }

    /**
     * A message with that number.
     *
     * @param ageMillis how long ago it was sealed; negative if the clock of its origin is ahead
     */
    public Sealed message(String origin, long number, String text, long ageMillis) {
        return message(origin, number, Bytes.utf8(text), ageMillis);
    }

    /** The same with any payload. */
    Sealed message(String origin, long number, Bytes payload, long ageMillis) {
        return signed(config.cluster(), origin, number, payload, ageMillis);
    }

    /** The next message of somebody, who has sealed it for another cluster with the same keys. */
    public Sealed messageInCluster(String cluster, String origin, String text) {
        return signed(cluster, origin, lastNumbers.getOrDefault(origin, 0L) + 1, Bytes.utf8(text), 0);
    }

    private Sealed signed(String cluster, String origin, long number, Bytes payload, long ageMillis) {
        lastNumbers.merge(origin, number, Math::max);
        Sealed plain = new Sealed(origin, number, time.millis() - ageMillis, payload, UNSIGNED);
        Sealed message = signer().sign(origin, cluster, plain);
        lastGenuine =
                cluster.equals(config.cluster()) && keyring(ALICE).members().contains(origin) ? message : null;
        return message;
    }

    /** The same message, signed with the key of somebody who need not be its origin. */
    Sealed signedBy(String name, Sealed message) {
        return signer().sign(name, config.cluster(), message);
    }

    /** What mallory makes of a message: it says something else, and keeps the rest. */
    public static Sealed forged(Sealed message, String text) {
        return new Sealed(
                message.origin(), message.number(), message.timeMillis(), Bytes.utf8(text), message.signature());
    }

    /** The same message with another signature. */
    public static Sealed withSignature(Sealed message, Bytes signature) {
        return new Sealed(message.origin(), message.number(), message.timeMillis(), message.payload(), signature);
    }

    /** Whether its origin has signed it for this cluster, as it is. */
    boolean isGenuine(Sealed message) {
        return message == lastGenuine || signer().isSignedBy(message.origin(), message);
    }

    /** Whether a message is forged, and by which member, as far as its signature tells. */
    MessageProvenance sourceOf(Sealed message) {
        if (isGenuine(message)) {
            return MessageProvenance.ORIGIN;
        }
        return members.stream()
                .filter(member -> signer().isSignedBy(member, message))
                .findFirst()
                .map(MessageProvenance::signedBy)
                .orElse(MessageProvenance.FORGER);
    }

    /** Whether a new gate of alice's accepts the message. The tale leaves that out: it only explains a failure. */
    public boolean isAcceptedAlone(String from, Sealed message) {
        return untoldGate(keyring(ALICE)).admit(address(from), message) == Verdict.ACCEPTED;
    }

    SubjectFormatSigner signer() {
        if (signer == null) {
            signer = new SubjectFormatSigner(this);
        }
        return signer;
    }

    /** That of a member has the keys of all; mallory's has only her own. */
    Keyring keyring(String name) {
        return keyrings.computeIfAbsent(name, owner -> {
            Map<String, Bytes> keys = new TreeMap<>();
            (members.contains(owner) ? members : List.of(owner)).forEach(one -> keys.put(one, keyOf(one)));
            return new Keyring(owner, keys);
        });
    }

    static Bytes keyOf(String name) {
        return Bytes.utf8("key of " + name);
    }

    /** Where somebody is; {@code bob:2} is another process on the host of bob. */
    public static Address address(String name) {
        return name.contains(":") ? Address.parse(name) : new Address(name, PORT);
    }

    SealConfig config() {
        return config;
    }

    /** Another clock, which shows the time at which this scene began. */
    Time newClock() {
        return new Time(time.beginMillis());
    }

    Tale tale() {
        return tale;
    }
}
