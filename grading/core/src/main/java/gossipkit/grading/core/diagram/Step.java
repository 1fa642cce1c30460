package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One row of a drawing.
 *
 * @param y where it is
 * @param height of its background, which begins half a row above that
 * @param time when it is, unless the row before says so
 * @param title everything that it tells
 * @param focusable whether there is more in the title than is to be seen
 * @param textX where its text begins
 * @param text what is said at the right
 * @param timers what is said below that
 * @param fields the changes to the subject's own fields, below that
 * @param call the number of the call that it belongs to, or nothing
 * @param key {@code [3]} in the first row of that call, unless the time shows its number
 * @param breaksRule whether the run fails here
 * @param overflows whether it is a decisive row whose text is too long for a page
 * @param mark what stands in a column, if anything does
 * @param shafts its message, to each receiver
 * @param label of the message, if there is one
 */
public record Step(
        int y,
        int height,
        String time,
        String title,
        boolean focusable,
        int textX,
        String text,
        String timers,
        List<FieldLine> fields,
        String call,
        String key,
        boolean breaksRule,
        boolean overflows,
        Optional<Mark> mark,
        List<Shaft> shafts,
        Optional<Label> label) {

    private static final int LIFT = 6;

    /**
     * What stands in a column.
     *
     * @param x of the column
     * @param sign as in text
     */
    public record Mark(int x, char sign) {

        /** The class of elements in the style. */
        public String css() {
            return switch (sign) {
                case DiagramRow.CALL -> "call";
                case DiagramRow.BELIEF -> "belief";
                case DiagramRow.CRASH -> "crash";
                default -> "note";
            };
        }
    }

    /**
     * What is written on an arrow.
     *
     * @param x of its middle
     * @param y of its base line
     * @param text what it is
     */
    public record Label(int x, int y, String text) {}

    /**
     * A change to one of the subject's own fields.
     *
     * @param x where it begins
     * @param y of its base line
     * @param shown as much of the text as the picture has room for
     */
    public record FieldLine(int x, int y, String shown, String text) {}

    static Step of(Drawing drawing, int number) {
        Diagram diagram = drawing.diagram();
        DiagramRow row = diagram.rows().get(number);
        boolean sameTime = number > 0 && diagram.rows().get(number - 1).at() == row.at();
        Optional<DiagramArrow> arrow = row.arrow().filter(sent -> !sent.isToItself());
        boolean input =
                arrow.flatMap(sent -> row.column().filter(sent.to()::contains)).isPresent();
        List<Shaft> shafts = arrow.stream()
                .flatMap(sent -> Shaft.of(sent, drawing, number).stream())
                .map(shaft -> input ? shaft.endingBeforeMark() : shaft)
                .toList();
        Optional<DiagramCall> call = diagram.callOf(number);
        boolean breaksRule = diagram.marks(number);
        return new Step(
                drawing.y(number),
                drawing.height(row),
                sameTime ? "" : Long.toString(row.at()),
                title(diagram, row),
                row.arrow().isPresent()
                        || call.isPresent()
                        || breaksRule
                        || !drawing.text(row).equals(row.text()),
                drawing.textX(),
                drawing.text(row),
                Drawing.timers(row),
                drawing.fields(number),
                call.map(one -> Integer.toString(one.number())).orElse(""),
                diagram.numbered(row, "").strip(),
                breaksRule,
                (breaksRule || row.lastCall()) && drawing.overflows(row),
                row.column()
                        .filter(column -> row.mark() != DiagramRow.LIFE)
                        .map(column -> new Mark(drawing.x(column), row.mark())),
                shafts,
                arrow.map(sent -> label(sent, shafts.get(0), drawing)));
    }

    /** On the first piece of the arrow, above the line. */
    private static Label label(DiagramArrow arrow, Shaft first, Drawing drawing) {
        int neighbour = arrow.from() + (first.fromX() < first.toX() ? 1 : -1);
        int x = (drawing.x(arrow.from()) + drawing.x(neighbour)) / 2;
        return new Label(x, first.yAt(x) - LIFT, Harmless.line(arrow.label(), drawing.labelCharsMax()));
    }

    private static String title(Diagram diagram, DiagramRow row) {
        String who = row.arrow()
                .map(DiagramArrow::from)
                .or(row::column)
                .map(diagram.members()::get)
                .orElse("");
        String sent = row.arrow()
                .filter(arrow -> !arrow.isToItself())
                .map(arrow -> " to " + receivers(diagram, arrow) + ", " + arrow.label())
                .orElse("");
        String text = row.textWithTimers();
        String actor = who.isEmpty() ? "" : ", " + who + sent;
        return Harmless.line(diagram.time(row.at()) + actor + (text.isEmpty() ? "" : ": " + text), 2_000);
    }

    private static String receivers(Diagram diagram, DiagramArrow arrow) {
        return arrow.to().isEmpty()
                ? "nobody"
                : arrow.to().stream().map(diagram.members()::get).collect(Collectors.joining(", "));
    }
}
