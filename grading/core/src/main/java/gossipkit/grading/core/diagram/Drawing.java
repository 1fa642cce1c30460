package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A diagram with a place for everything, in pixels. A phone gets narrow columns, and the texts in a list below them. */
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

    /** The height of a line about a field. */
    private static final int FIELD = 15;

    private static final int FIELD_X = TIME_WIDTH + MARGIN / 2;

    private static final int PHONE_WIDTH = 356;
    private static final int PHONE_TIME_WIDTH = 84;
    private static final int PHONE_PITCH_MIN = 52;
    private static final int PHONE_LABEL_CHARS_MAX = 16;

    /** The room at the right of a phone's columns, for the numbers of the calls. */
    private static final int PHONE_KEY_WIDTH = 56;

    private static final double CHAR_WIDTH = 7.3;

    /** Brackets take turns, so that those of overlapping timers can be told apart. */
    private static final List<Integer> TIMER_DEPTHS = List.of(14, 20, 26, 32);

    private final Diagram diagram;
    private final List<DiagramRow> rows;
    private final boolean forPhone;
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
        this(diagram, /* forPhone= */ false);
    }

    private Drawing(Diagram diagram, boolean forPhone) {
        this.diagram = diagram;
        this.forPhone = forPhone;
        rows = diagram.rows();
        columns = diagram.members().size();
        int wordLengthMax = Stream.concat(
                        diagram.members().stream(),
                        rows.stream().flatMap(row -> row.arrow().stream()).map(arrow -> arrow.label()))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        int wide = Math.clamp(width(wordLengthMax) + MARGIN, PITCH_MIN, PITCH_MAX);
        int narrow = (PHONE_WIDTH - PHONE_TIME_WIDTH - PHONE_KEY_WIDTH) / Math.max(1, columns - 1);
        pitch = forPhone ? Math.clamp(narrow, PHONE_PITCH_MIN, wide) : wide;
        ys = new int[rows.size()];
        int y = HEAD;
        for (int row = 0; row < ys.length; row++) {
            if (rows.get(row).leftOutBefore() > 0) {
                gaps.add(new Gap(y + ROW / 2, rows.get(row).gapText()));
                y += ROW;
            }
            y = placePrinted(diagram.printedBefore(row), y);
            ys[row] = y + ROW / 2;
            y += height(rows.get(row));
        }
        height = placePrinted(diagram.printedBefore(ys.length), y) + ROW / 4;
    }

    /** The same run for a narrow screen. */
    public Drawing onPhone() {
        return new Drawing(diagram, /* forPhone= */ true);
    }

    public boolean isForPhone() {
        return forPhone;
    }

    int height(DiagramRow row) {
        return ROW + (forPhone ? 0 : FIELD * row.fields().size());
    }

    /** The changes of fields in that row. They are long, so they cross the columns, as printed lines do. */
    List<Step.FieldLine> fields(int row) {
        List<String> changes = rows.get(row).fields();
        int top = y(row) + FIELD + (rows.get(row).timers().isEmpty() ? ROW / 6 : ROW / 3);
        int charsMax = (int) ((PAGE_WIDTH - FIELD_X - MARGIN) / CHAR_WIDTH);
        return IntStream.range(0, changes.size())
                .mapToObj(line -> new Step.FieldLine(
                        FIELD_X,
                        top + line * FIELD,
                        Harmless.line("~ " + changes.get(line), charsMax),
                        changes.get(line)))
                .toList();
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
        if (forPhone) {
            return top;
        }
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

    /** Whether the moment of the failure is marked, since the check blames no call. */
    public boolean marksMoment() {
        return rows.stream().anyMatch(row -> row.mark() == DiagramRow.FAILURE);
    }

    public boolean showsFields() {
        return rows.stream().anyMatch(row -> !row.fields().isEmpty());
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
            int to = y(row) - ROW / 2 + height(here);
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
        return (forPhone ? PHONE_TIME_WIDTH : TIME_WIDTH) + column * pitch;
    }

    int y(int row) {
        return ys[row];
    }

    int textX() {
        // A lone member's messages reach nobody, at its right.
        boolean sendsAlone =
                columns == 1 && rows.stream().anyMatch(row -> row.arrow().isPresent());
        return x(columns - 1) + (forPhone ? MARGIN / 2 : MARGIN) + (sendsAlone ? pitch : 0);
    }

    public int width() {
        if (forPhone) {
            return Math.max(PHONE_WIDTH, textX() - MARGIN / 2 + PHONE_KEY_WIDTH);
        }
        int textLengthMax = rows.stream()
                .mapToInt(row -> Math.max(text(row).length(), timers(row).length()))
                .max()
                .orElse(0);
        int printedLengthMax = printed.stream()
                .mapToInt(one -> one.line().text().length())
                .max()
                .orElse(0);
        int fieldLengthMax = IntStream.range(0, rows.size())
                .flatMap(row ->
                        fields(row).stream().mapToInt(line -> line.shown().length()))
                .max()
                .orElse(0);
        int crossing = Math.max(TIME_WIDTH + width(printedLengthMax), FIELD_X + width(fieldLengthMax));
        return Math.max(textX() + width(textLengthMax), crossing) + MARGIN;
    }

    public int height() {
        return height;
    }

    /** How many characters fit between neighbouring columns. */
    private int charsBetweenColumns() {
        return forPhone ? (int) (pitch / CHAR_WIDTH) : (int) ((pitch - MARGIN) / CHAR_WIDTH) + 1;
    }

    /** A row has one label, so on a phone it may cross the columns. */
    int labelCharsMax() {
        return forPhone ? PHONE_LABEL_CHARS_MAX : charsBetweenColumns();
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
