package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one call of a run printed.
 *
 * @param moment where the call is in the story
 * @param member whose call it was, if its object has a name
 * @param call such as {@code handleMessage(Ping)}
 * @param text as it came: not yet safe to print
 */
public record Print(Moment moment, Optional<String> member, String call, String text) {

    /** In place of the call, for what the check has printed between two calls. */
    public static final String CHECK = "the check";

    private static final int LINE_CHARS_MAX = 200;

    /** An object without a name is the member that the story has just called, or handed a message. */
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

    /** Its lines, the first with the call, placed after those of the rows that began before the call ended. */
    List<PrintedLine> lines(Story story, List<Row> rows) {
        int before =
                (int) rows.stream().filter(row -> row.event() < moment.events()).count();
        String head = call + memberIn(story).map(name -> " of " + name).orElse("") + " printed: ";
        List<PrintedLine> lines = new ArrayList<>();
        for (String line : text.lines().filter(one -> !one.isBlank()).toList()) {
            String shown = Harmless.part(line.replace("\t", "    ").stripTrailing(), LINE_CHARS_MAX);
            lines.add(new PrintedLine(before, moment.at(), (lines.isEmpty() ? head : "  ") + shown));
        }
        return lines;
    }
}
