package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.simulation.Quantities.Range;
import gossipkit.grading.core.base.Durations;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Something that is done to members or to the network in the course of a run.
 *
 * @param blow what it is
 * @param who to whom; of a partition, each side
 * @param from when it begins, from the start of the run
 * @param to when it is over; the same if it is done in an instant
 */
record Fault(Blow blow, List<Chosen> who, Duration from, Duration to) {

    /** What can be done. */
    enum Blow {
        /** Processes end. */
        CRASH,
        /** New processes begin in the places of members, and join again. */
        RESTART,
        /** Members say goodbye. */
        LEAVE,
        /** They stall from then to then. */
        PAUSE,
        /** No message passes from one side to another; whoever is on none is with the others who are not. */
        PARTITION
    }

    /**
     * Reads what is done in an instant.
     *
     * @param text as a user writes it: {@code WHO@TIME}
     * @throws IllegalArgumentException if it is anything else
     */
    static Fault instant(Blow blow, String text) {
        int at = at(text);
        Duration when = Durations.parse(text.substring(at + 1));
        return new Fault(blow, List.of(Chosen.parse(text.substring(0, at))), when, when);
    }

    /** The same of a pause: {@code WHO@FROM..TO}. */
    static Fault pause(String text) {
        int at = at(text);
        Range span = span(text, at);
        return new Fault(Blow.PAUSE, List.of(Chosen.parse(text.substring(0, at))), span.min(), span.max());
    }

    /** The same of a partition: {@code SIDE/SIDE@FROM..TO}. A bar may replace the slash. */
    static Fault partition(String text) {
        int at = at(text);
        List<Chosen> sides = Stream.of(text.substring(0, at).split("[/|]", -1))
                .map(Chosen::list)
                .toList();
        Set<Integer> seen = new HashSet<>();
        for (Chosen side : sides) {
            for (int number : side.numbers()) {
                if (!seen.add(number)) {
                    throw new IllegalArgumentException("'" + text + "' has node" + number + " on two sides");
                }
            }
        }
        Range span = span(text, at);
        return new Fault(Blow.PARTITION, sides, span.min(), span.max());
    }

    /** Where the time begins. */
    private static int at(String text) {
        int at = text.lastIndexOf('@');
        if (at <= 0) {
            throw new IllegalArgumentException("'" + text + "' has no time: write WHO@TIME, such as node3@10s");
        }
        return at;
    }

    private static Range span(String text, int at) {
        String when = text.substring(at + 1);
        if (!when.contains("..")) {
            throw new IllegalArgumentException("'" + text + "' has no end time: write WHO@FROM..TO");
        }
        Range span = Quantities.range(when);
        if (span.min().equals(span.max())) {
            throw new IllegalArgumentException("'" + text + "' lasts no time");
        }
        return span;
    }

    /** @throws IllegalArgumentException if it is about others than so many members, or not over by the end of a run */
    void requireWithin(int members, Duration length) {
        who.forEach(some -> some.requireWithin(members));
        if (to.compareTo(length) > 0) {
            throw new IllegalArgumentException(
                    "it ends at " + Quantities.text(to) + ", but the run lasts " + Quantities.text(length) + " (for)");
        }
    }
}
