package gossipkit.grading.watch;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Labelled;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.SuspectsText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fits a failure into a short {@code kit watch} window: the finding, the end of the diagram and the newest hint. */
final class CompactFailureView {

    /** Room for the members' names, a line that marks omitted steps, and the last steps. */
    private static final int DIAGRAM_ROWS_MIN = 4;

    private final Paint paint;
    private final List<String> findingLines;
    private final List<String> state;
    private final List<String> diagram;
    private final List<String> hint;
    private final List<String> suspiciousLines;

    /** @param hints how many hints the user has asked for */
    CompactFailureView(CheckReport check, int hints, Paint paint, int columns) {
        this.paint = paint;
        FailureText failure = new FailureText(paint, "", 0, columns);
        findingLines = LineWrap.wrapped(failure.finding(check), columns);
        state = LineWrap.wrapped(failure.state(check), columns);
        List<String> diagramLines =
                check.diagram().map(run -> failure.drawing(run.withoutHeader())).orElse(List.of());
        diagram = LineWrap.wrapped(diagramLines, columns).stream()
                .filter(line -> !line.isBlank())
                .toList();
        List<String> shown = check.hints(hints);
        hint = shown.isEmpty() ? List.of() : Labelled.lines("hint " + shown.size(), shown.getLast(), columns);
        suspiciousLines = SuspectsText.brief(check.suspects(), hints, columns);
    }

    /** At most {@code rowsMax} uncut lines; empty if the failure has no diagram, or the shortest form needs more. */
    Optional<List<String>> lines(int rowsMax) {
        int freeRows = rowsMax - findingLines.size() - hint.size();
        if (diagram.isEmpty() || freeRows < DIAGRAM_ROWS_MIN) {
            return Optional.empty();
        }
        List<String> shownLines = freeRows - suspiciousLines.size() < DIAGRAM_ROWS_MIN ? List.of() : suspiciousLines;
        freeRows -= shownLines.size();
        List<String> lines = new ArrayList<>(findingLines);
        if (state.size() + diagram.size() < freeRows) {
            lines.addAll(state);
        }
        lines.add(diagram.get(0));
        // Two rows go to the members' names and to the line "press m".
        int steps = Math.min(diagram.size() - 1, freeRows - 2);
        if (steps < diagram.size() - 1) {
            lines.add(paint.weak("       ... press m for the earlier steps"));
        }
        lines.addAll(diagram.subList(diagram.size() - steps, diagram.size()));
        lines.addAll(hint);
        lines.addAll(shownLines);
        if (steps == diagram.size() - 1) {
            lines.add(paint.weak("  ... press m for more"));
        }
        return Optional.of(lines);
    }
}
