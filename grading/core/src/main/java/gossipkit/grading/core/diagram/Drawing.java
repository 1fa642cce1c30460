package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A diagram with a place for everything, in pixels. */
public final class Drawing {

    /** The height of a row. */
    static final int ROW = 30;
    /** The height of a printed line. */
    private static final int PRINTED = 20;

    /** The height of the columns' heads. */
    private static final int HEAD = 32;
    /** How much of a row's text is shown; all of it is told in its title. */
    private static final int TEXT_CHARS_MAX = 56;

    private static final int LAST_CALL_CHARS_MAX = 200;

    private static final int TIME_WIDTH = 104;
    private static final int PITCH_MIN = 116;
    private static final int PITCH_MAX = 168;
    private static final int MARGIN = 32;
    private static final int PAGE_WIDTH = 950;

    /** A phone can still be read if it shrinks a picture of this width to fit. */
    private static final int PHONE_WIDTH_MAX = 560;

    private static final double CHAR_WIDTH = 7.3;

    /** Brackets take turns, so that those of overlapping timers can be told apart. */
    private static final List<Integer> TIMER_DEPTHS = List.of(14, 20, 26, 32);

    private final Diagram diagram;
    private final List<DiagramRow> rows;
    private final int columns;
    private final int pitch;
    private final int[] ys;
    private final int height;
    private final List<Gap> gaps = new ArrayList<>();
    private final List<Printed> printed = new ArrayList<>();

    /**
     * A member's column.
     *
     * @param x of the line
     * @param name at its head
     * @param path of the line, with a gap where the member is down
     */
    public record Lifeline(int x, String name, String path) {}

    /**
     * A place where lines are left out.
     *
     * @param y of the place
     * @param text how many
     */
    public record Gap(int y, String text) {}

    /**
     * A line that the subject printed.
     *
     * @param y of its middle
     */
    public record Printed(int y, PrintedLine line) {}

    public Drawing(Diagram diagram) {
        this.diagram = diagram;
        rows = diagram.rows();
        columns = diagram.members().size();
        int wordLengthMax = Stream.concat(
                        diagram.members().stream(),
                        rows.stream().flatMap(row -> row.arrow().stream()).map(arrow -> arrow.label()))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        pitch = Math.min(PITCH_MAX, Math.max(PITCH_MIN, width(wordLengthMax) + MARGIN));
        ys = new int[rows.size()];
        int y = HEAD;
        for (int row = 0; row < ys.length; row++) {
            if (rows.get(row).leftOutBefore() > 0) {
                gaps.add(new Gap(y + ROW / 2, rows.get(row).gapText()));
                y += ROW;
            }
            y = placePrinted(diagram.printedBefore(row), y) + ROW;
            ys[row] = y - ROW / 2;
        }
        height = placePrinted(diagram.printedBefore(ys.length), y) + ROW / 4;
    }

    /** What is shown of the text of that row. */
    String text(DiagramRow row) {
        return diagram.numbered(row, Harmless.line(row.text(), row.lastCall() ? LAST_CALL_CHARS_MAX : TEXT_CHARS_MAX));
    }

    /** What is shown of the timers of that row. The delay comes last, so they get more room than other text. */
    static String timers(DiagramRow row) {
        return Harmless.line(row.timers(), LAST_CALL_CHARS_MAX);
    }

    boolean overflows(DiagramRow row) {
        return textX() + width(Math.max(text(row).length(), timers(row).length())) > PAGE_WIDTH;
    }

    /** A bracket beside a lifeline for each timer, from the row that sets it to the row in which it fires. */
    public List<String> timerPaths() {
        Map<Integer, Integer> rowOfCall = new HashMap<>();
        List<String> paths = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            DiagramRow here = rows.get(row);
            if (here.call().isPresent() && here.column().isPresent()) {
                rowOfCall.put(here.call().get().number(), row);
                int depth = TIMER_DEPTHS.get(paths.size() % TIMER_DEPTHS.size());
                String start = "M" + x(here.column().get()) + " " + y(row) + "h-" + depth;
                here.call()
                        .get()
                        .setBy()
                        .map(rowOfCall::get)
                        .ifPresent(set -> paths.add(start + "V" + y(set) + "h" + depth));
            }
        }
        return paths;
    }

    /** Returns where they end. */
    private int placePrinted(List<PrintedLine> lines, int top) {
        for (int line = 0; line < lines.size(); line++) {
            printed.add(new Printed(top + line * PRINTED + PRINTED / 2, lines.get(line)));
        }
        return top + lines.size() * PRINTED;
    }

    public Diagram diagram() {
        return diagram;
    }

    public List<Gap> gaps() {
        return gaps;
    }

    public List<Printed> printed() {
        return printed;
    }

    /** A step for each row. */
    public List<Step> steps() {
        return IntStream.range(0, rows.size())
                .mapToObj(row -> Step.of(this, row))
                .toList();
    }

    /** Whether a step is marked as breaking the rule. */
    public boolean marksStep() {
        return rows.stream().flatMap(row -> row.call().stream()).anyMatch(DiagramCall::breaksRule);
    }

    /** A column for each member. */
    public List<Lifeline> lifelines() {
        return IntStream.range(0, columns).mapToObj(this::lifeline).toList();
    }

    private Lifeline lifeline(int column) {
        StringBuilder path = new StringBuilder();
        int from = HEAD;
        for (int row = 0; row < rows.size(); row++) {
            DiagramRow here = rows.get(row);
            int to = y(row) + ROW / 2;
            if (!here.down().contains(column)) {
                boolean crash = here.mark() == DiagramRow.CRASH
                        && here.column().filter(c -> c == column).isPresent();
                path.append("M").append(x(column)).append(' ').append(from);
                path.append("V").append(crash ? y(row) : to);
            }
            from = to;
        }
        String name = Harmless.line(diagram.members().get(column), charsBetweenColumns());
        return new Lifeline(x(column), name, path.toString());
    }

    int x(int column) {
        return TIME_WIDTH + column * pitch;
    }

    int y(int row) {
        return ys[row];
    }

    int textX() {
        // A lone member's messages reach nobody, at its right.
        boolean sendsAlone =
                columns == 1 && rows.stream().anyMatch(row -> row.arrow().isPresent());
        return x(columns - 1) + MARGIN + (sendsAlone ? pitch : 0);
    }

    public int width() {
        int textLengthMax = rows.stream()
                .mapToInt(row -> Math.max(text(row).length(), timers(row).length()))
                .max()
                .orElse(0);
        int printedLengthMax = printed.stream()
                .mapToInt(one -> one.line().text().length())
                .max()
                .orElse(0);
        return Math.max(textX() + width(textLengthMax), TIME_WIDTH + width(printedLengthMax)) + MARGIN;
    }

    /** Whether a phone has room for the notes beside the columns. Otherwise it lists them below the picture. */
    public boolean fitsPhone() {
        return width() <= PHONE_WIDTH_MAX;
    }

    public int widthOnPhone() {
        return fitsPhone() ? width() : textX() + MARGIN;
    }

    public int height() {
        return height;
    }

    /** How many characters fit between neighbouring columns. */
    int charsBetweenColumns() {
        return (int) ((pitch - MARGIN) / CHAR_WIDTH) + 1;
    }

    /** Where a message ends that nobody receives: short of the next column. */
    int nowhere(int from) {
        boolean last = from == columns - 1 && columns > 1;
        return x(from) + (last ? -1 : 1) * pitch * 2 / 3;
    }

    /** Where an instant is that is not before that row. Rows are evenly spaced, so that between two rows is enough. */
    int yAt(int row, long at) {
        for (int next = row + 1; next < ys.length; next++) {
            if (rows.get(next).at() >= at) {
                return rows.get(next).at() == at ? ys[next] : ys[next] - ROW / 2;
            }
        }
        return height - ROW / 4;
    }

    private static int width(int chars) {
        return (int) (chars * CHAR_WIDTH);
    }
}
