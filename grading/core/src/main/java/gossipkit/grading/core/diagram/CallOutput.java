package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The output that the subject printed during one call, to be shown in the run's diagram.
 *
 * @param moment the call's position among the run's events
 * @param member the called member, if its name is known
 * @param call such as {@code handleMessage(Ping)}
 * @param text the raw output, not yet safe to print
 */
public record CallOutput(Moment moment, Optional<String> member, String call, String text) {

    /** The value of {@code call} for output that the check itself printed between two calls. */
    public static final String CHECK = "the check";

    private static final int LINE_CHARS_MAX = 200;

    /** The called member. If it is unknown, this infers it from the last call or message in the run's event log. */
    Optional<String> memberIn(Story story) {
        if (member.isPresent() || moment.events() == 0 || call.equals(CHECK)) {
            return member;
        }
        Event last = story.events().get(moment.events() - 1);
        if (last instanceof Event.Called called) {
            return Optional.of(called.member()).filter(name -> called.call().startsWith(call.split("\\(")[0]));
        }
        return last instanceof Event.Arrived arrived && !call.endsWith("()") ? receiver(story, arrived) : member;
    }

    private static Optional<String> receiver(Story story, Event.Arrived arrived) {
        return story.events().stream()
                .filter(event -> event instanceof Event.Sent sent && sent.number() == arrived.number())
                .findFirst()
                .flatMap(sent -> ((Event.Sent) sent).to());
    }

    /** The output's lines, placed after the rows that began before the call ended. The first line names the call. */
    List<PrintedLine> lines(Story story, List<Row> rows) {
        int rowsBefore =
                (int) rows.stream().filter(row -> row.event() < moment.events()).count();
        String prefix = call + memberIn(story).map(name -> " of " + name).orElse("") + " printed: ";
        List<PrintedLine> lines = new ArrayList<>();
        for (String line : text.lines().filter(one -> !one.isBlank()).toList()) {
            String shown = Harmless.part(line.replace("\t", "    ").stripTrailing(), LINE_CHARS_MAX);
            lines.add(new PrintedLine(rowsBefore, moment.at(), (lines.isEmpty() ? prefix : "  ") + shown));
        }
        return lines;
    }
}
