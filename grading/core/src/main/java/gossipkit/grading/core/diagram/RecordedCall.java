package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Names;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One call of the subject, recorded while a run is replayed for its diagram. Its texts are not yet safe to print.
 *
 * @param number its number in a diagram. Read-only calls (queries) count only if the diagram shows every call
 * @param ordinal its place among all calls that the check makes, from 1, with constructors and queries
 * @param moment its position among the run's events
 * @param object the id of the called object within the run
 * @param timers the timers that the call has set
 * @param fired the name of the timer that it handles, if it handles one
 * @param state empty if the object's state was not queried
 * @param fields what it has changed in the subject's own fields, if they were read: {@code pending: {7=node3} -> {}}
 */
public record RecordedCall(
        int number,
        int ordinal,
        Moment moment,
        int object,
        String method,
        List<Timer> timers,
        Optional<String> fired,
        Optional<State> state,
        List<String> fields) {

    public record Timer(String name, Duration delay) {}

    /** The object's state before and after a call, as texts by key. */
    public record State(Map<String, String> before, Map<String, String> after) {

        /** The keys that the call has removed, sorted. */
        List<String> forgotten() {
            return before.keySet().stream()
                    .filter(key -> !after.containsKey(key))
                    .sorted(Names.BY_NAME)
                    .toList();
        }
    }
}
