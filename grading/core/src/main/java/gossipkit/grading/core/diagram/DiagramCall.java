package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The details of the subject's call that starts at one row of a sequence diagram. All text is safe to print.
 *
 * @param number see {@link RecordedCall#number}
 * @param timers a text about the timers that the call sets or handles; empty if there are none
 * @param setBy the number of the call that set the timer which this call handles
 * @param held the member's state after the call, changed entries first; empty if it is unknown
 * @param moreHeld how many entries are left out
 * @param breaksRule whether it is part of the step that the check blames
 * @param fields the changes to the subject's own fields, a line each; empty if there are none, or they were not read
 */
public record DiagramCall(
        int number,
        String member,
        String timers,
        Optional<Integer> setBy,
        Optional<List<Entry>> held,
        int moreHeld,
        boolean breaksRule,
        List<String> fields) {

    private static final int ENTRIES_MAX = 12;
    private static final String NOTHING = "-";

    /** One entry of a member's state. {@code before} is its earlier value, if the call has changed it. */
    public record Entry(String name, String value, Optional<String> before) {}

    static DiagramCall of(StoryCallMatcher.Call call) {
        Optional<List<Entry>> all = call.state().map(DiagramCall::entries);
        return new DiagramCall(
                call.number(),
                Diagram.legible(call.member()),
                Diagram.legible(call.timers()),
                call.setBy(),
                all.map(entries -> entries.stream().limit(ENTRIES_MAX).toList()),
                Math.max(0, all.map(List::size).orElse(0) - ENTRIES_MAX),
                call.blamed(),
                call.fields().stream().map(Diagram::legible).toList());
    }

    private static List<Entry> entries(RecordedCall.State state) {
        return Stream.concat(state.before().keySet().stream(), state.after().keySet().stream())
                .distinct()
                .sorted(Names.BY_NAME)
                .map(name -> entry(
                        name,
                        state.before().getOrDefault(name, NOTHING),
                        state.after().getOrDefault(name, NOTHING)))
                .sorted(Comparator.comparing(entry -> entry.before().isEmpty()))
                .toList();
    }

    private static Entry entry(String name, String before, String after) {
        return new Entry(
                Diagram.legible(name),
                Diagram.legible(after),
                before.equals(after) ? Optional.empty() : Optional.of(Diagram.legible(before)));
    }

    DiagramCall withoutFields() {
        return new DiagramCall(number, member, timers, setBy, held, moreHeld, breaksRule, List.of());
    }

    /** Whether the call has changed an entry of the member's state. */
    public boolean changesState() {
        return held.stream()
                .flatMap(List::stream)
                .anyMatch(entry -> entry.before().isPresent());
    }
}
