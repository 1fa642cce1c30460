package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.ShortHashes;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps (diagram rows) of a run as a list, with what the subject printed between them. Unlike a {@link Diagram}, it
 * leaves out only the beginning of a very long run.
 *
 * @param unit the unit of time: {@code ms} or {@code call}
 * @param leftOut how many earlier steps are not listed
 * @param lines oldest first
 */
public record RunLog(String unit, long leftOut, List<Line> lines) {

    private static final int STEPS_MAX = 2_000;

    /**
     * A step, or a printed line. Its text is safe to print.
     *
     * @param member the acting member; empty if there is none
     * @param marked whether the run fails at this step
     */
    public record Line(long at, String member, String text, boolean printed, boolean marked) {}

    public static RunLog of(
            Story story, List<CallOutput> prints, List<RecordedCall> calls, Optional<FailedStep> failed) {
        List<Row> all = RowReader.rows(story, calls, failed, /* first= */ 0);
        int first = Math.max(0, all.size() - STEPS_MAX);
        Map<Integer, List<PrintedLine>> printed = prints.stream()
                .flatMap(print -> print.lines(story, all).stream())
                .collect(Collectors.groupingBy(PrintedLine::rowsBefore));
        List<Line> lines = new ArrayList<>();
        for (int row = first; row <= all.size(); row++) {
            printed.getOrDefault(row, List.of())
                    .forEach(line -> lines.add(new Line(line.at(), "", line.text(), true, false)));
            if (row < all.size()) {
                lines.add(step(story.unit(), all.get(row)));
            }
        }
        return new RunLog(story.unit(), first + story.earlier(), lines);
    }

    private static Line step(String unit, Row row) {
        // With the acting member as the only column, a row describes each message in words instead of an arrow.
        String description = ShortHashes.in(row.text(row.member().stream().toList()));
        String text = Diagram.numbered(
                        unit, row.begins().map(StoryCallMatcher.Call::number), Row.joined(description, row.timers()))
                .stripTrailing();
        return new Line(
                row.at(), Diagram.legible(row.member().orElse("")), Diagram.legible(text), false, row.isMarked());
    }
}
