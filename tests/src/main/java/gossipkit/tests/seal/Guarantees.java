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
import gossipkit.tests.seal.harness.Forgery;
import gossipkit.tests.seal.harness.Inbox;
import gossipkit.tests.seal.harness.Inbox.Field;
import gossipkit.tests.seal.harness.Inbox.Packet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import net.jqwik.api.Example;

/**
 * Checks the guarantees of the lab "seal", whose class signs and admits messages. In the runs that decide a pass,
 * genuine messages arrive fresh and below all rate limits, so tasks 7 and 8 are not needed. None fails by chance.
 */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    private static final SealConfig CONFIG = SealConfig.defaults();
    private static final SealConfig LOOSE_LIMITS =
            CONFIG.withMaxAge(Duration.ofHours(1)).withPeerRate(500);
    private static final SealConfig LOW_RATES = CONFIG.withPeerRate(4).withTotalRate(12);
    private static final int SECOND_MILLIS = 1_000;
    private static final int FLOOD_MESSAGES = 20;
    private static final String LONG_TEXT = "node3 is up. ".repeat(25);

    /** How far a number may lie below the highest accepted one: a little, the default, and more than a long's bits. */
    private static final List<Integer> WINDOWS = List.of(8, 64, 80);

    @Example
    @Check(rules = {})
    void everyTrueMessageGetsIn() {
        admitOutOfOrder();
        for (Duration maxAge : List.of(CONFIG.maxAge(), Duration.ofMillis(900), LOOSE_LIMITS.maxAge())) {
            admitDelayed(maxAge);
        }
        admitSteadyTraffic();
    }

    /** After bob's first two messages, his last one jumps ahead by more than the window. The skipped ones follow. */
    private static void admitOutOfOrder() {
        Random random = new Random(Subject.seedFor("seal order"));
        for (int window : WINDOWS) {
            Inbox inbox = new Inbox(LOOSE_LIMITS.withWindow(window).withTotalRate(LOOSE_LIMITS.peerRate()));
            inbox.start(BOB);
            inbox.pass(2 * LOOSE_LIMITS.maxAge().toMillis());
            List<Packet> ofBob = seal(inbox, BOB, window + 3);
            List<Packet> all = new ArrayList<>(ofBob.subList(3, ofBob.size()));
            Collections.reverse(all);
            all.addAll(seal(inbox, CAROL, 3));
            Collections.shuffle(all.subList(1, all.size()), random);
            all.addAll(0, ofBob.subList(0, 2));
            all.forEach(packet -> inbox.demandAccepted(random.nextBoolean() ? BOB : CAROL, packet));
        }
    }

    /** Delay and clock difference together stay within nine tenths of maxAge. */
    private static void admitDelayed(Duration maxAge) {
        long most = maxAge.toMillis() * 9 / 10;
        Inbox inbox = Inbox.withRealDate(CONFIG.withMaxAge(maxAge).withCluster("caf\u00e9"));
        Packet slow = inbox.seal(BOB, "node1 is up");
        inbox.pass(most);
        inbox.demandAccepted(BOB, inbox.seal(BOB, ""));
        inbox.demandAccepted(MALLORY, slow);
        inbox.startAhead(CAROL, most);
        inbox.demandAccepted(CAROL, inbox.seal(CAROL, LONG_TEXT));
        inbox.startAhead(DAVE, -most);
        inbox.demandAccepted(DAVE, inbox.seal(DAVE, "node2 is up"));
    }

    /**
     * Three neighbours bring bob's messages for four seconds, each at three quarters of its rate. So each needs three
     * full buckets of rate-limit tokens, and no two can share one. Each third message overtakes two.
     */
    private static void admitSteadyTraffic() {
        Inbox inbox = Inbox.withRealDate(CONFIG.withWindow(8).withPeerRate(12).withTotalRate(36));
        for (int round = 0; round < 36; round++) {
            List<Packet> burst = seal(inbox, BOB, 3);
            inbox.demandAccepted(BOB, burst.get(2));
            inbox.demandAccepted(CAROL, burst.get(0));
            inbox.demandAccepted(DAVE, burst.get(1));
            inbox.pass(SECOND_MILLIS / 9);
        }
    }

    @Example
    @Check(rules = {})
    void everyTrueMessageGetsInWithFresh() {
        Inbox inbox = new Inbox(CONFIG);
        Packet slow = inbox.seal(BOB, "node1 is up");
        inbox.pass(CONFIG.maxAge().toMillis() - 1);
        inbox.demandAccepted(BOB, slow);
    }

    /** Bob stays below his rate, since repetitions cost nothing. */
    @Example
    @Check(rules = {})
    void everyTrueMessageGetsInWithLimits() {
        Inbox inbox = new Inbox(LOW_RATES);
        for (Packet packet : seal(inbox, BOB, FLOOD_MESSAGES)) {
            inbox.demandAccepted(BOB, packet);
            inbox.pass(SECOND_MILLIS / (LOW_RATES.peerRate() - 1));
            inbox.bringNow(BOB, packet);
        }
    }

    /**
     * Bob restarts twice within about a second. Alice gets his last messages before each restart. Bob also receives
     * messages from carol, whose clock is ahead, so that her numbers are higher than his.
     */
    @Example
    @Check(rules = {})
    void aMemberIsHeardAfterItsRestart() {
        Inbox inbox = Inbox.withRealDate(CONFIG);
        inbox.start(BOB);
        inbox.startAhead(CAROL, 20L * SECOND_MILLIS);
        for (int messages : List.of(5, 200)) {
            inbox.bringTo(BOB, CAROL, inbox.seal(CAROL, "carol is up"));
            List<Packet> beforeRestart = seal(inbox, BOB, messages);
            beforeRestart.subList(messages - 5, messages).forEach(packet -> inbox.bring(BOB, packet));
            inbox.pass(SECOND_MILLIS / 2);
            inbox.restart(BOB);
            inbox.demandAccepted(CAROL, inbox.seal(BOB, "bob is back"));
        }
        restartAfterWeeks();
    }

    /** The rates are low, since a correct subject may refill a week's rate-limit tokens one at a time. */
    private static void restartAfterWeeks() {
        Inbox inbox = Inbox.withRealDate(CONFIG.withPeerRate(3).withTotalRate(3));
        inbox.bring(BOB, inbox.seal(BOB, "node3 is up"));
        for (int week = 0; week < 4; week++) {
            inbox.pass(Duration.ofDays(7).toMillis());
            inbox.bring(BOB, inbox.seal(BOB, "node3 is up"));
        }
        inbox.restart(BOB);
        inbox.demandAccepted(BOB, inbox.seal(BOB, "bob is back"));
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
        Packet late = inbox.seal(BOB, LONG_TEXT);
        inbox.bring(BOB, inbox.seal(BOB, "node3 is up"));
        for (Forgery forgery : List.of(Forgery.END_OF_PAYLOAD, Forgery.END_OF_SIGNATURE, Forgery.NUMBER)) {
            inbox.demandNoHarm(BOB, inbox.forged(late, forgery));
        }
        for (String signer : List.of(ALICE, CAROL, DAVE, MALLORY)) {
            inbox.pass(SECOND_MILLIS);
            inbox.demandNoHarm(signer.equals(CAROL) ? CAROL : MALLORY, inbox.sealInNameOf(BOB, signer, "bye"));
        }
        inbox.demandNoHarm(BOB, inbox.sealInNameOf(MALLORY, MALLORY, "bye"));
    }

    /** The first two messages are repeated at each distance from the highest number, including the window's edge. */
    @Example
    @Check(rules = {})
    void noMessageGetsInTwice() {
        for (int window : WINDOWS) {
            Inbox inbox = new Inbox(LOOSE_LIMITS.withWindow(window));
            List<Packet> all = seal(inbox, BOB, window + 4);
            Collections.swap(all, 0, 1);
            for (Packet packet : all) {
                inbox.bring(BOB, packet);
                List.of(packet, all.get(0), all.get(1)).forEach(old -> inbox.demandNoHarm(MALLORY, old));
            }
            // Neither another origin, nor a leap of the numbers, nor a late message may make alice forget.
            inbox.bring(CAROL, inbox.seal(CAROL, "node1 is up"));
            for (int leap : List.of(3, window)) {
                List<Packet> burst = seal(inbox, BOB, leap);
                for (Packet packet : List.of(burst.get(leap - 1), burst.get(1))) {
                    inbox.bring(BOB, packet);
                    all.subList(window, all.size()).forEach(old -> inbox.demandNoHarm(MALLORY, old));
                }
            }
        }
        repeatLater();
    }

    /** Bob's clock is ahead, so his messages are still fresh when alice has known them for longer than maxAge. */
    private static void repeatLater() {
        int pause = 20 * SECOND_MILLIS;
        Inbox inbox = Inbox.withRealDate(CONFIG);
        inbox.startAhead(BOB, pause);
        List<Packet> all = new ArrayList<>(seal(inbox, BOB, 2));
        Collections.reverse(all);
        for (int round = 0; round < 4; round++) {
            all.add(inbox.seal(CAROL, "carol is up"));
            for (String neighbour : List.of(BOB, CAROL)) {
                all.forEach(packet -> inbox.demandNoHarm(neighbour, packet));
            }
            inbox.pass(pause);
            inbox.restart(CAROL);
        }
        inbox.demandOwnMessageRefused();
    }

    /** After alice's restart, she can recognise a replayed message only by its age. */
    @Example
    @Check(rules = {})
    void noMessageGetsInTwiceWithFresh() {
        for (Duration maxAge : List.of(CONFIG.maxAge(), Duration.ofMillis(400))) {
            Inbox inbox = new Inbox(CONFIG.withMaxAge(maxAge));
            inbox.pass(SECOND_MILLIS);
            Packet farewell = inbox.seal(BOB, "node3 leaves");
            inbox.bring(BOB, farewell);
            inbox.pass(2 * maxAge.toMillis());
            inbox.restart(ALICE);
            inbox.demandNoHarm(MALLORY, farewell);
        }
    }

    @Example
    @Check(rules = {})
    void aForgerSilencesNobody() {
        forgeFirst(new Inbox(CONFIG), 1);
    }

    @Example
    @Check(rules = {})
    void aForgerSilencesNobodyWithLimits() {
        forgeFirst(new Inbox(LOW_RATES), FLOOD_MESSAGES);
    }

    /** Mallory sends forged copies of bob's message before it arrives. Alice must still accept the genuine one. */
    private static void forgeFirst(Inbox inbox, int forgeries) {
        List<UnaryOperator<Packet>> changes = List.of(
                up -> Inbox.changed(up, Field.PAYLOAD),
                up -> Inbox.changed(up, Field.NUMBER),
                up -> Inbox.changed(up, Field.SIGNATURE),
                Inbox::postdated);
        for (UnaryOperator<Packet> change : changes) {
            Packet up = inbox.seal(BOB, "node3 is up");
            Collections.nCopies(forgeries, change.apply(up)).forEach(copy -> inbox.bringNow(MALLORY, copy));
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
