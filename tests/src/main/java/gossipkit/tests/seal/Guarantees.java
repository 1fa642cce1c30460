package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.DAVE;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.seal.SealConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.tests.seal.harness.Inbox;
import gossipkit.tests.seal.harness.Inbox.Field;
import gossipkit.tests.seal.harness.Inbox.Packet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;

/**
 * What a gate is for. In the runs that decide the pass, all messages are fresh, and fewer than any rate. No luck is
 * involved, since the rules prescribe each verdict.
 */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final SealConfig CONFIG = SealConfig.defaults();
    private static final SealConfig AMPLE =
            CONFIG.withMaxAge(Duration.ofHours(1)).withPeerRate(500);
    private static final SealConfig LIMITED = CONFIG.withPeerRate(4).withTotalRate(12);
    private static final int SECOND_MILLIS = 1_000;
    private static final int FLOOD = 20;

    /** A small window, the usual one, and one with more numbers than a long has bits. */
    private static final List<Integer> WINDOWS = List.of(8, 64, 80);

    /** After two messages of bob's, his last one leaps over the window. Then nearly a window of late ones follows. */
    @Example
    @Check(rules = {})
    void everyTrueMessageGetsIn() {
        Random random = new Random(Subject.seedFor("seal order"));
        for (int window : WINDOWS) {
            Inbox inbox = new Inbox(AMPLE.withWindow(window));
            inbox.start(BOB);
            inbox.pass(2 * AMPLE.maxAge().toMillis());
            List<Packet> ofBob = seal(inbox, BOB, window + 3);
            List<Packet> all = new ArrayList<>(ofBob.subList(4, ofBob.size()));
            Collections.reverse(all);
            all.addAll(seal(inbox, CAROL, 3));
            Collections.shuffle(all.subList(1, all.size()), random);
            all.addAll(0, ofBob.subList(0, 2));
            all.forEach(packet -> inbox.demandAccepted(random.nextBoolean() ? BOB : CAROL, packet));
        }
    }

    @Example
    @Check(rules = {})
    void everyTrueMessageGetsInWithFresh() {
        Inbox inbox = new Inbox(CONFIG);
        Packet slow = inbox.seal(BOB, "node1 is up");
        inbox.pass(CONFIG.maxAge().toMillis() - SECOND_MILLIS);
        inbox.demandAccepted(BOB, slow);
    }

    /** Bob stays below his rate, since repetitions cost nothing. */
    @Example
    @Check(rules = {})
    void everyTrueMessageGetsInWithLimits() {
        Inbox inbox = new Inbox(LIMITED);
        for (Packet packet : seal(inbox, BOB, FLOOD)) {
            inbox.demandAccepted(BOB, packet);
            inbox.pass(SECOND_MILLIS / (LIMITED.peerRate() - 1));
            inbox.bringNow(BOB, packet);
        }
    }

    /** Each life of bob's lasts about a second. Alice hears its last messages. */
    @Example
    @Check(rules = {})
    void aMemberIsHeardAfterItsRestart() {
        Inbox inbox = new Inbox(CONFIG);
        for (int messages : List.of(5, 200)) {
            List<Packet> life = seal(inbox, BOB, messages);
            life.subList(messages - 5, messages).forEach(packet -> inbox.bring(BOB, packet));
            inbox.pass(SECOND_MILLIS / 2);
            inbox.restart(BOB);
            inbox.demandAccepted(CAROL, inbox.seal(BOB, "bob is back"));
        }
    }

    /** Each forgery has a new number, so that only its signature gives it away. */
    @Example
    @Check(rules = {})
    void noForgedMessageGetsIn() {
        Inbox inbox = new Inbox(CONFIG);
        inbox.demandNoHarm(MALLORY, inbox.ofOtherCluster());
        Packet known = inbox.seal(CAROL, "node1 is up");
        inbox.bring(CAROL, known);
        inbox.demandNoHarm(CAROL, Inbox.changed(known, Field.NUMBER));
        for (Field field : Field.values()) {
            inbox.demandNoHarm(MALLORY, Inbox.changed(inbox.seal(BOB, "node2 is up"), field));
        }
        for (String signer : List.of(ALICE, CAROL, DAVE, MALLORY)) {
            inbox.pass(SECOND_MILLIS);
            inbox.demandNoHarm(signer.equals(CAROL) ? CAROL : MALLORY, inbox.sealInNameOf(BOB, signer, "bye"));
        }
        inbox.demandNoHarm(BOB, inbox.sealInNameOf(MALLORY, MALLORY, "bye"));
    }

    /** The first two come again at each distance from the highest number, so also just as the window leaves them. */
    @Example
    @Check(rules = {})
    void noMessageGetsInTwice() {
        for (int window : WINDOWS) {
            Inbox inbox = new Inbox(AMPLE.withWindow(window));
            List<Packet> all = seal(inbox, BOB, window + 4);
            Collections.swap(all, 0, 1);
            for (Packet packet : all) {
                inbox.bring(BOB, packet);
                List.of(packet, all.get(0), all.get(1)).forEach(old -> inbox.demandNoHarm(MALLORY, old));
            }
            // Neither another origin nor a leap of the numbers may make alice forget.
            inbox.bring(CAROL, inbox.seal(CAROL, "node1 is up"));
            for (int leap : List.of(3, window)) {
                inbox.bring(BOB, seal(inbox, BOB, leap).get(leap - 1));
                all.subList(window, all.size()).forEach(old -> inbox.demandNoHarm(MALLORY, old));
            }
        }
    }

    /** After a restart, only its age gives a repetition away. */
    @Example
    @Check(rules = {})
    void noMessageGetsInTwiceWithFresh() {
        Inbox inbox = new Inbox(CONFIG);
        Packet farewell = inbox.seal(BOB, "node3 leaves");
        inbox.bring(BOB, farewell);
        inbox.pass(2 * CONFIG.maxAge().toMillis());
        inbox.restart(ALICE);
        inbox.demandNoHarm(MALLORY, farewell);
    }

    @Example
    @Check(rules = {})
    void aForgerSilencesNobody() {
        forgeFirst(new Inbox(CONFIG), 1);
    }

    @Example
    @Check(rules = {})
    void aForgerSilencesNobodyWithLimits() {
        forgeFirst(new Inbox(LIMITED), FLOOD);
    }

    private static void forgeFirst(Inbox inbox, int forgeries) {
        for (Field field : List.of(Field.PAYLOAD, Field.NUMBER)) {
            Packet up = inbox.seal(BOB, "node3 is up");
            Collections.nCopies(forgeries, Inbox.changed(up, field)).forEach(copy -> inbox.bringNow(MALLORY, copy));
            inbox.demandAccepted(BOB, up);
            inbox.pass(SECOND_MILLIS);
        }
    }

    private static List<Packet> seal(Inbox inbox, String member, int messages) {
        List<Packet> all = new ArrayList<>();
        for (int node = 1; node <= messages; node++) {
            all.add(inbox.seal(member, "node" + node + " is up"));
        }
        return all;
    }
}
