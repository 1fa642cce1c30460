package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.ALICE;
import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.CAROL;
import static gossipkit.tests.seal.harness.Scene.DAVE;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.seal.SealConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.Subject;
import gossipkit.tests.seal.harness.Inbox;
import gossipkit.tests.seal.harness.Inbox.Field;
import gossipkit.tests.seal.harness.Inbox.Packet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;

/**
 * What a gate is for. Tasks 1 to 6 are enough: all messages are fresh, and far fewer than any rate. No luck is involved,
 * since the rules prescribe each verdict of these runs.
 */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final SealConfig CONFIG = SealConfig.defaults();
    private static final List<String> NEIGHBOURS = List.of(BOB, CAROL);
    private static final int SECOND_MILLIS = 1_000;
    private static final int HOUR_MILLIS = 3_600_000;

    /** Small, so that a short run leaves it behind. */
    private static final int WINDOW = 8;

    /** After an hour, bob and carol seal three messages each in one instant. Bob's last one overtakes his others. */
    @Example
    @Check(rules = {})
    void everyTrueMessageGetsIn() {
        Random random = new Random(Subject.seedFor("seal order"));
        Inbox inbox = new Inbox(CONFIG);
        inbox.start(BOB);
        inbox.start(CAROL);
        inbox.pass(HOUR_MILLIS);
        List<Packet> all = new ArrayList<>();
        for (String member : List.of(CAROL, BOB)) {
            for (int node = 1; node <= 3; node++) {
                all.add(inbox.seal(member, "node" + node + " is up"));
            }
        }
        Collections.reverse(all);
        Collections.shuffle(all.subList(1, all.size()), random);
        all.forEach(packet -> inbox.bring(neighbour(random), packet));
        Measurement.of("true messages that alice refuses, of " + all.size(), inbox.missing(all))
                .demandNone();
    }

    /** Bob's first life has more messages than seconds. */
    @Example
    @Check(rules = {})
    void aMemberIsHeardAfterItsRestart() {
        Random random = new Random(Subject.seedFor("seal restart"));
        Inbox inbox = new Inbox(CONFIG);
        for (int node = 1; node <= 5; node++) {
            inbox.bring(BOB, inbox.seal(BOB, "node" + node + " is up"));
        }
        inbox.pass(SECOND_MILLIS + random.nextInt(SECOND_MILLIS));
        inbox.restart(BOB);
        Packet back = inbox.seal(BOB, "bob is back");
        inbox.bring(neighbour(random), back);
        Measurement.of("messages after bob's restart that alice refuses, of 1", inbox.missing(List.of(back)))
                .demandNone();
    }

    /** Each forgery has a new number, so that only its signature gives it away. */
    @Example
    @Check(rules = {})
    void noForgedMessageGetsIn() {
        Random random = new Random(Subject.seedFor("seal forgeries"));
        Inbox inbox = new Inbox(CONFIG);
        inbox.bring(BOB, inbox.seal(BOB, "node1 is up"));
        for (Field field : List.of(Field.PAYLOAD, Field.TIME, Field.ORIGIN)) {
            inbox.bring(MALLORY, Inbox.changed(inbox.seal(BOB, "node2 is up"), field));
        }
        List<String> signers = new ArrayList<>(List.of(ALICE, CAROL, DAVE, MALLORY));
        Collections.shuffle(signers, random);
        for (String signer : signers) {
            inbox.pass(SECOND_MILLIS);
            inbox.bring(signer.equals(CAROL) ? CAROL : MALLORY, inbox.sealInNameOf(BOB, signer, "bye"));
        }
        inbox.bring(MALLORY, Inbox.changed(inbox.seal(CAROL, "node2 is up"), Field.NUMBER));
        Measurement.of("forged messages that alice accepts, of 8", inbox.forgeries())
                .demandNone();
    }

    /** The farewell comes again at each distance from the highest number, so also just as the window leaves it. */
    @Example
    @Check(rules = {})
    void noMessageGetsInTwice() {
        Random random = new Random(Subject.seedFor("seal repetitions"));
        Inbox inbox = new Inbox(CONFIG.withWindow(WINDOW));
        Packet farewell = inbox.seal(BOB, "node3 leaves");
        Packet back = inbox.seal(BOB, "node3 is back");
        inbox.bring(BOB, back);
        inbox.bring(CAROL, farewell);
        inbox.bring(BOB, farewell);
        inbox.pass(SECOND_MILLIS * (2 + random.nextInt(9)));
        inbox.bring(MALLORY, back);
        inbox.bring(BOB, inbox.seal(BOB, "node4 is up"));
        inbox.bring(MALLORY, back);
        for (int node = 5; node < 5 + WINDOW; node++) {
            inbox.bring(neighbour(random), inbox.seal(BOB, "node" + node + " is up"));
            inbox.bring(MALLORY, farewell);
        }
        Measurement.of("repetitions that alice accepts, of " + (3 + WINDOW), inbox.repetitions())
                .demandNone();
    }

    @Example
    @Check(rules = {})
    void aForgerSilencesNobody() {
        Random random = new Random(Subject.seedFor("seal silence"));
        Inbox inbox = new Inbox(CONFIG);
        List<Packet> all = new ArrayList<>();
        for (Field field : List.of(Field.PAYLOAD, Field.NUMBER)) {
            Packet up = inbox.seal(BOB, "node3 is up");
            all.add(up);
            inbox.bring(MALLORY, Inbox.changed(up, field));
            inbox.bring(neighbour(random), up);
        }
        Measurement.of("true messages that alice refuses after a forgery, of " + all.size(), inbox.missing(all))
                .demandNone();
    }

    private static String neighbour(Random random) {
        return NEIGHBOURS.get(random.nextInt(NEIGHBOURS.size()));
    }
}
