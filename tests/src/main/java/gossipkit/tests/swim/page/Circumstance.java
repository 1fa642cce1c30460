package gossipkit.tests.swim.page;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Something that happens beside a property's own steps, and changes nothing that the property expects. The constants
 * stand in pairs whose halves would hide each other's bugs.
 */
enum Circumstance {
    /** In each message, other claims stand before the property's. */
    CLAIMS_BEFORE(1),
    /** In each message, other claims stand after the property's. */
    CLAIMS_AFTER(1),

    /** Between the steps, a member joins and leaves again. */
    VISITOR(1),
    /** Between the steps, a member is suspected and dies. */
    SUSPECT(1),

    /** Between the steps, claims arrive that node1 has already, or that lose. */
    OLD_NEWS(1),
    /** Each message arrives twice. */
    DUPLICATES(1),

    /** A Ping of node1 waits for its Ack when the first message arrives. */
    OPEN_PROBE(3),
    /** The ticks go on while the property waits. */
    TICKS(3),

    /** Between the steps, node1 is asked to relay a Ping to the member that it has pinged last. */
    RELAY(3),
    /** Between the steps, the member that node1 has pinged last sends it a Ping with the same seq. */
    PING(3),

    /** The names of the other members hold the separators that people put into timer names. */
    NAMES(1);

    private final int firstTask;

    Circumstance(int firstTask) {
        this.firstTask = firstTask;
    }

    /** Deals those that need no later task into two sets, and parts each pair. */
    static List<Set<Circumstance>> deal(int task, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Set<Circumstance>> hands = List.of(EnumSet.noneOf(Circumstance.class), EnumSet.noneOf(Circumstance.class));
        int hand = 0;
        for (Circumstance circumstance : values()) {
            hand = circumstance.ordinal() % 2 == 0 ? random.nextInt(2) : 1 - hand;
            if (circumstance.firstTask <= task) {
                hands.get(hand).add(circumstance);
            }
        }
        return hands;
    }
}
