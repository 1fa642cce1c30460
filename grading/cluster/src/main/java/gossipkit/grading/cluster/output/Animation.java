package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.Rows;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.UsageError;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/**
 * What the page's scripts play: a recording, read once from its first event to its last. Its JSON has the fields in
 * their order here. Times are in milliseconds; those in columns are distances from the one before.
 *
 * @param names of the members, by number
 * @param period one round
 * @param sites each gets a ring, in place of one for all members
 */
public record Animation(
        List<String> names,
        long period,
        long end,
        Picture picture,
        Rows looks,
        Rows links,
        List<Tally> tallies,
        Rows counts,
        Messages messages,
        List<Mark> marks,
        List<ActivePartitions> partitions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SiteLayout> sites) {

    /** The number of whoever takes no part. */
    static final int NOBODY = -1;

    /** More members than that are no ring any more. */
    private static final int MEMBERS_MAX = 1_000;

    /** More messages, or more changed links, than that make a page that no browser likes. */
    static final int EVENTS_MAX = 2_000_000;

    private static final int NAME_CHARS_MAX = 60;

    /**
     * @param periodMillis one round
     * @param endMillis how long the run lasted; it ends with its last event at the earliest
     * @throws UsageError if it is too much for a page
     */
    static Animation of(Recording<?> recording, long periodMillis, long endMillis, List<SiteLayout> sites) {
        requireRing(recording.members().size());
        long sent = recording.events().stream()
                .filter(TraceEvent.Sent.class::isInstance)
                .count();
        requireFewEnough("messages", sent, EVENTS_MAX);
        requireFewEnough("changed links", recording.links().length(), EVENTS_MAX);
        Map<String, Integer> numbers = new HashMap<>();
        recording.members().forEach(member -> numbers.put(member, numbers.size()));
        return new Animation(
                recording.members().stream()
                        .map(member -> Harmless.part(member, NAME_CHARS_MAX))
                        .toList(),
                periodMillis,
                Math.max(endMillis, recording.lastMillis()),
                recording.picture(),
                recording.looks(),
                recording.links(),
                recording.lab().tallies(),
                recording.counts(),
                new Messages(numbers, recording.lab().words(), recording.events()),
                Mark.all(recording.events(), recording.lab()),
                ActivePartitions.all(recording.events(), numbers),
                sites);
    }

    /** Plays what a trace still knows. Who takes part is whoever is named in it. */
    static Animation of(SimulatedLab<?> lab, Trace trace) {
        long periodMillis = Math.max(1, lab.roundOf(trace.header()).toMillis());
        return of(Recording.of(lab, trace), periodMillis, trace.endMillis(), List.of());
    }

    /** @throws UsageError if so many members are too much for a page */
    public static void requireRing(int members) {
        requireFewEnough("members", members, MEMBERS_MAX);
    }

    private static void requireFewEnough(String what, long found, long max) {
        if (found > max) {
            throw new UsageError("too much for a page: " + found + " " + what + ", at most " + max
                    + "; take fewer members or a shorter time");
        }
    }

    /** For a data block in a page: nothing in it can end the block. */
    public String json() {
        try {
            // In JSON a < can only be in a string.
            return Json.MAPPER.writeValueAsString(this).replace("<", "\\u003c");
        } catch (JacksonException e) {
            throw new GraderFault("a recording cannot be written as JSON", e);
        }
    }
}
