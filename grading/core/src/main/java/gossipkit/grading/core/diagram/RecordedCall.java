package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One call of the subject in a replayed run. Its texts are not yet safe to print.
 *
 * @param number as diagrams show it. Queries count only where the diagram has a line for every call
 * @param ordinal its place among all calls that the check makes, from 1, with constructors and queries
 * @param moment where it is in the story
 * @param object tells the objects of a run apart
 * @param timers those that it has set
 * @param fired the name of the timer that it handles, if it handles one
 * @param state empty if the object was not asked
 */
public record RecordedCall(
        int number,
        int ordinal,
        Moment moment,
        int object,
        String method,
        List<Timer> timers,
        Optional<String> fired,
        Optional<State> state) {

    /** A timer that a call has asked for. */
    public record Timer(String name, Duration delay) {}

    /** What the object held before and after a call: a text for each thing, by the thing's name. */
    public record State(Map<String, String> before, Map<String, String> after) {}
}
