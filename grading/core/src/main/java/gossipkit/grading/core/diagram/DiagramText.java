package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.List;

/**
 * A diagram as text: {@code o} a call, {@code !} a change in a member, {@code #} a crash, {@code X} a lost message,
 * {@code *} something done to the cluster, {@code >} a printed line.
 */
final class DiagramText {

    private final Diagram diagram;
    private final Canvas canvas;
    private final List<String> lines = new ArrayList<>();

    DiagramText(Diagram diagram, int width) {
        this.diagram = diagram;
        this.canvas = new Canvas(diagram.unit(), diagram.members(), labelLengthMax(), width);
    }

    String draw() {
        if (!diagram.header().isBlank()) {
            lines.addAll(canvas.wrapped("", diagram.header()));
        }
        lines.addAll(canvas.head());
        diagram.notes().forEach(this::note);
        for (int number = 0; number < diagram.rows().size(); number++) {
            DiagramRow row = diagram.rows().get(number);
            if (row.leftOutBefore() > 0) {
                note(row.leftOutBefore() + " more lines");
            }
            diagram.printedBefore(number).forEach(line -> lines.add(Canvas.draw(line)));
            lines.addAll(canvas.draw(row));
        }
        diagram.printedBefore(diagram.rows().size()).forEach(line -> lines.add(Canvas.draw(line)));
        return Harmless.withoutCommands(String.join("\n", lines));
    }

    private void note(String text) {
        lines.addAll(canvas.wrapped("  ", "... " + text));
    }

    private int labelLengthMax() {
        return diagram.rows().stream()
                .flatMap(row -> row.arrow().stream())
                .mapToInt(arrow -> arrow.label().length())
                .max()
                .orElse(0);
    }
}
