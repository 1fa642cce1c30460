package gossipkit.tests.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A run, told event by event.
 *
 * @param header the settings of the run, or nothing
 * @param unit what the numbers of time count: {@code ms}, or {@code call}
 * @param events oldest first
 * @param earlier how many events before them were not recorded
 * @param end when the run ended, in that unit
 * @param prelude the events at the beginning that a long run need not show
 * @param alone whether one member is the class under test, and the check plays all others
 */
public record Story(
        String header, String unit, List<Event> events, long earlier, long end, Prelude prelude, boolean alone) {

    /** Copies the list. */
    public Story {
        events = List.copyOf(events);
    }

    /** A run in which each member is the class under test. */
    public Story(String header, String unit, List<Event> events, long earlier, long end, Prelude prelude) {
        this(header, unit, events, earlier, end, prelude, false);
    }

    /** This run with a note that it was aborted, if it ends in a call that has no result. */
    public Story aborted() {
        Event last = events.isEmpty() ? null : events.get(events.size() - 1);
        Optional<String> called =
                last instanceof Event.Called call && call.routine() ? Optional.of(call.member()) : Optional.empty();
        List<Event> noted = new ArrayList<>(events);
        if (called.isPresent() || last instanceof Event.Arrived) {
            noted.add(new Event.Noted(last.at(), called, "the run is aborted here", false));
        }
        return new Story(header, unit, noted, earlier, end, prelude, alone);
    }

    /**
     * The beginning of a run, before anything special happens.
     *
     * @param events how many events it has
     * @param told what happens in it, as the end of a sentence that begins with "in which"
     */
    public record Prelude(int events, String told) {

        /** There is none. */
        public static final Prelude NONE = new Prelude(0, "");
    }
}
