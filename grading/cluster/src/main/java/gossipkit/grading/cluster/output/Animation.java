package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.Rows;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What the page's scripts play: a recording, read once from its first event to its last. Its JSON has the fields in
 * their order here. Times are in milliseconds; those in columns are distances from the one before.
 */
@JsonAutoDetect(fieldVisibility = Visibility.ANY)
final class Animation {

    /** The number of whoever takes no part. */
    static final int NOBODY = -1;

    /** More members than that are no ring any more. */
    private static final int MEMBERS_MAX = 1_000;

    /** More messages, or more changed links, than that make a page that no browser likes. */
    static final int EVENTS_MAX = 2_000_000;

    private static final int NAME_CHARS_MAX = 60;

    /** Of the members, by number. */
    private final List<String> names;
    /** One round. */
    private final long period;

    private final long end;
    private final Picture picture;
    private final Rows looks;
    private final Rows links;
    private final List<Tally> tallies;
    private final Rows counts;
    private final Messages messages;
    private final Marks marks;
    private final Partitions partitions;

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    private List<SiteLayout> sites = List.of();

    private Animation(Recording<?> recording, long periodMillis, long endMillis) {
        names = recording.members().stream()
                .map(member -> Harmless.part(member, NAME_CHARS_MAX))
                .toList();
        period = periodMillis;
        end = Math.max(endMillis, recording.lastMillis());
        picture = recording.lab().picture();
        looks = recording.looks();
        links = recording.links();
        tallies = recording.lab().tallies();
        counts = recording.counts();
        Map<String, Integer> numbers = new HashMap<>();
        recording.members().forEach(member -> numbers.put(member, numbers.size()));
        messages = new Messages(numbers, recording.lab().words(), recording.events());
        partitions = new Partitions(numbers);
        marks = new Marks(recording.lab());
        List<Consumer<TraceEvent>> tracks = List.of(messages, marks, partitions);
        recording.events().forEach(event -> tracks.forEach(track -> track.accept(event)));
    }

    /**
     * @param periodMillis one round
     * @param endMillis how long the run lasted; it ends with its last event at the earliest
     * @throws UsageError if it is too much for a page
     */
    static Animation of(Recording<?> recording, long periodMillis, long endMillis) {
        requireRing(recording.members().size());
        long sent = recording.events().stream()
                .filter(TraceEvent.Sent.class::isInstance)
                .count();
        requireFewEnough("messages", sent, EVENTS_MAX);
        requireFewEnough("changed links", recording.links().length(), EVENTS_MAX);
        return new Animation(recording, periodMillis, endMillis);
    }

    /** @throws UsageError if so many members are too much for a page */
    static void requireRing(int members) {
        requireFewEnough("members", members, MEMBERS_MAX);
    }

    private static void requireFewEnough(String what, long found, long max) {
        if (found > max) {
            throw new UsageError("too much for a page: " + found + " " + what + ", at most " + max
                    + "; take fewer members or a shorter time");
        }
    }

    /** Draws a ring for each of those sites, in place of one for all members. */
    Animation in(List<SiteLayout> rings) {
        sites = rings;
        return this;
    }

    boolean hasSites() {
        return !sites.isEmpty();
    }

    Picture picture() {
        return picture;
    }

    /** Whether it says what messages carried. */
    boolean withContents() {
        return messages.withContents();
    }

    /** For a data block in a page: nothing in it can end the block. */
    String json() {
        try {
            // In JSON a < can only be in a string.
            return JsonMapper.builder().build().writeValueAsString(this).replace("<", "\\u003c");
        } catch (JsonProcessingException e) {
            throw new GraderFault("a recording cannot be written as JSON", e);
        }
    }
}
