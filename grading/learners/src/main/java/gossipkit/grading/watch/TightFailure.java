package gossipkit.grading.watch;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Labelled;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A failure in a low window. The end of the diagram and the newest hint stay; the rest gives way. */
final class TightFailure {

    /** The names of the members, a line for what is left out, and the last steps. */
    private static final int DIAGRAM_ROWS_MIN = 7;

    private static final Pattern CONTINUED = Pattern.compile(" {5}.*");
    private static final String MORE = " ...";

    private final Paint paint;
    private final int columns;
    private final List<List<String>> paragraphs = new ArrayList<>();
    private final List<String> diagram;
    private final int namesLine;
    private final List<String> hint;

    /** @param hints how many hints the user has asked for */
    TightFailure(CheckReport check, int hints, Paint paint, int columns) {
        this.paint = paint;
        this.columns = columns;
        FailureText text = new FailureText(paint, "", 0, columns);
        text.full(check.withoutSeed().withoutDiagram()).lines().forEach(this::add);
        diagram = text.drawing(check).stream().filter(line -> !line.isBlank()).toList();
        namesLine = check.diagram().filter(run -> !run.header().isBlank()).isPresent() ? 1 : 0;
        List<String> shown = check.hints(hints);
        hint = shown.isEmpty()
                ? List.of()
                : Labelled.lines("hint " + shown.size(), shown.get(shown.size() - 1), columns);
    }

    private void add(String line) {
        if (line.isBlank()) {
            return;
        }
        if (paragraphs.isEmpty() || !CONTINUED.matcher(line).matches()) {
            paragraphs.add(new ArrayList<>());
        }
        paragraphs.get(paragraphs.size() - 1).add(line);
    }

    /** At most that many lines; empty if even the shortest form needs more. */
    Optional<List<String>> lines(int room) {
        int shared = room - hint.size();
        int diagramRowsMin = Math.min(DIAGRAM_ROWS_MIN, diagram.size());
        if (diagram.isEmpty() || shared < paragraphs.size() + diagramRowsMin) {
            return Optional.empty();
        }
        List<String> lines = text(shared - diagramRowsMin);
        lines.addAll(diagramEnd(shared - lines.size()));
        lines.addAll(hint);
        return Optional.of(lines);
    }

    /** Shortens the longest paragraph until all fit. */
    private List<String> text(int room) {
        List<List<String>> kept =
                paragraphs.stream().<List<String>>map(ArrayList::new).toList();
        while (kept.stream().mapToInt(List::size).sum() > room) {
            List<String> longest =
                    kept.stream().max(Comparator.comparingInt(List::size)).orElseThrow();
            longest.remove(longest.size() - 1);
            String last = longest.remove(longest.size() - 1);
            longest.add(last.substring(0, Math.min(last.length(), Math.max(0, columns - MORE.length()))) + MORE);
        }
        List<String> lines = new ArrayList<>();
        kept.forEach(lines::addAll);
        return lines;
    }

    /** The line of settings goes first, then the earliest steps. The names of the members stay. */
    private List<String> diagramEnd(int room) {
        if (diagram.size() <= room) {
            return diagram;
        }
        if (diagram.size() - namesLine == room) {
            return diagram.subList(namesLine, diagram.size());
        }
        List<String> lines = new ArrayList<>(List.of(diagram.get(namesLine)));
        lines.add(paint.weak("       ... replay shows the earlier steps"));
        lines.addAll(diagram.subList(diagram.size() - (room - lines.size()), diagram.size()));
        return lines;
    }
}
