package gossipkit.tests.swim.page;

import gossipkit.tests.Needs;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Something that happens beside a property's own steps, and changes nothing that the property expects. The constants
 * stand in pairs whose halves would hide each other's bugs.
 */
enum Circumstance {
    CLAIMS_BEFORE(1, "other claims before those that matter"),
    CLAIMS_AFTER(1, "other claims after those that matter"),

    VISITOR(1, "a member that joins and leaves meanwhile"),
    SUSPECT(1, "another member that is suspected and dies meanwhile"),

    OLD_NEWS(1, "claims that node1 knows already, or that lose"),
    DUPLICATES(1, "messages that arrive twice"),

    OPEN_PROBE(3, "an earlier Ping of a tick"),
    TICKS(3, "ticks during a wait"),

    RELAY(3, "a PingReq that comes meanwhile"),
    PING(3, "a Ping that comes meanwhile"),

    REFUTATION(6, "an earlier refutation by node1"),
    METADATA(9, "an earlier call of updateMetadata"),

    NAMES(1, "names with a dash");

    private final int firstTask;
    private final String words;

    Circumstance(int firstTask, String words) {
        this.firstTask = firstTask;
        this.words = words;
    }

    /** What a report says of a failure that needs it. */
    Needs asNote() {
        return new Needs(words);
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
