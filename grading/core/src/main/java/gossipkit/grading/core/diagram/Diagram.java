package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A run as a small space-time diagram, time downwards, before it is drawn: a column for each member, an arrow for each
 * message. A short run is drawn whole; of a long one, it says what it leaves out. It holds words and numbers only, no part
 * of the subject, and all of them can be kept.
 *
 * @param header the seed and the settings of the run, or nothing
 * @param unit what the numbers of time count
 * @param members the names of the columns, from left to right
 * @param notes what is left out, a line each
 * @param rows from the beginning of the run to its end
 * @param rowsInAll how many rows the run has, those that are left out included
 * @param printed the last lines that the subject printed in the run
 * @param beliefs the whole run at a glance, if it breaks a guarantee
 */
public record Diagram(
        String header,
        String unit,
        List<String> members,
        List<String> notes,
        List<DiagramRow> rows,
        int rowsInAll,
        List<PrintedLine> printed,
        Optional<BeliefChart> beliefs) {

    /** The unit of a run that has a line for every call, and counts these instead of time. */
    public static final String CALLS = "call";

    /** A run with at most so many rows is drawn whole. That is room for about 60 calls, and what they send. */
    public static final int WHOLE_ROWS_MAX = 100;

    /** A longer run is cut down to so many rows and notes, unless it breaks a guarantee. */
    public static final int LINES_MAX = 30;

    private static final Pattern SEED = Pattern.compile(", seed -?\\d+(, random stream -?\\d+)?");

    /** How much of one text is kept. */
    static final int CHARS_MAX = 2_000;

    /** Makes the text safe to print. */
    public Diagram {
        header = legible(header);
        members = members.stream().map(Diagram::legible).toList();
        notes = notes.stream().map(Diagram::legible).toList();
        rows = List.copyOf(rows);
        // A stored grade may lack the field.
        printed = printed == null ? List.of() : List.copyOf(printed);
    }

    /** A diagram without a chart. */
    public Diagram(
            String header,
            String unit,
            List<String> members,
            List<String> notes,
            List<DiagramRow> rows,
            int rowsInAll,
            List<PrintedLine> printed) {
        this(header, unit, members, notes, rows, rowsInAll, printed, Optional.empty());
    }

    /** This diagram with that chart. */
    public Diagram with(Optional<BeliefChart> chart) {
        return new Diagram(header, unit, members, notes, rows, rowsInAll, printed, chart);
    }

    /** {@code 700 ms}, or {@code step 7}. */
    public String time(long at) {
        return unit.equals("ms") ? at + " ms" : unit + " " + at;
    }

    /** Puts the number of a call before a text, unless the column of the time shows it. */
    static String numbered(String unit, Optional<Integer> call, String text) {
        return call.filter(number -> !unit.equals(CALLS))
                        .map(number -> "[" + number + "] ")
                        .orElse("")
                + text;
    }

    String numbered(DiagramRow row, String text) {
        return numbered(unit, row.call().map(DiagramCall::number), text);
    }

    /** The call that a row belongs to. What a call leads to may take further rows, of the same member and instant. */
    Optional<DiagramCall> callOf(int number) {
        DiagramRow row = rows.get(number);
        boolean continues = number > 0
                && (row.mark() == DiagramRow.LIFE || row.mark() == DiagramRow.BELIEF)
                && row.leftOutBefore() == 0
                && rows.get(number - 1).at() == row.at()
                && rows.get(number - 1).column().equals(row.column());
        return row.call().or(() -> continues ? callOf(number - 1) : Optional.empty());
    }

    /** Whether that row shows where the run fails: it belongs to a call that is at fault, or is the moment of failure. */
    public boolean marks(int row) {
        return rows.get(row).mark() == DiagramRow.FAILURE
                || callOf(row).filter(DiagramCall::breaksRule).isPresent();
    }

    /**
     * The diagram of a run; empty if there is nothing to draw.
     *
     * @param about the member whose story it tells, or none if it tells all
     */
    public static Optional<Diagram> of(Story story, Optional<String> about) {
        return of(story, about, List.of(), List.of(), Optional.empty());
    }

    /**
     * The diagram of a run, with what the subject printed and with its recorded calls.
     *
     * @param failed what to mark; empty if the run has not failed
     */
    public static Optional<Diagram> of(
            Story story,
            Optional<String> about,
            List<CallOutput> prints,
            List<RecordedCall> calls,
            Optional<FailedStep> failed) {
        return new DiagramReader(story, prints, calls, failed).read(about, /* breaksGuarantee= */ false);
    }

    /** The diagram of a run that breaks a guarantee. Of a long run it keeps the turning points, not just the end. */
    public static Optional<Diagram> ofBrokenGuarantee(
            Story story,
            Optional<String> about,
            List<CallOutput> prints,
            List<RecordedCall> calls,
            Optional<FailedStep> failed) {
        return new DiagramReader(story, prints, calls, failed).read(about, /* breaksGuarantee= */ true);
    }

    static String legible(String text) {
        return Harmless.part(Legible.line(text), CHARS_MAX);
    }

    /** The same without what the subject printed. */
    public Diagram withoutPrinted() {
        return new Diagram(header, unit, members, notes, rows, rowsInAll, List.of(), beliefs);
    }

    /** The same without the changes to the subject's own fields. */
    public Diagram withoutFields() {
        List<DiagramRow> bare = rows.stream().map(DiagramRow::withoutFields).toList();
        return new Diagram(header, unit, members, notes, bare, rowsInAll, printed, beliefs);
    }

    /** What was printed just above that row; below the last row, for the number of rows. */
    public List<PrintedLine> printedBefore(int row) {
        return printed.stream().filter(line -> line.rowsBefore() == row).toList();
    }

    /** The same without the seed in its header. */
    public Diagram withoutSeed() {
        return new Diagram(withoutSeed(header), unit, members, notes, rows, rowsInAll, printed, beliefs);
    }

    /** The end of this diagram: as many rows as fit into so many lines, but at least the last call and the mark. */
    public Diagram end(int linesMax, int columns) {
        Diagram end = this;
        int lastBlamed = IntStream.range(0, rows.size())
                .filter(row ->
                        rows.get(row).call().filter(DiagramCall::breaksRule).isPresent())
                .max()
                .orElse(rows.size() - 1);
        for (int first = 1;
                first <= lastBlamed
                        && !rows.get(first - 1).lastCall()
                        && end.text(columns).lines().count() > linesMax;
                first++) {
            end = from(first);
        }
        return end;
    }

    private Diagram from(int first) {
        List<PrintedLine> later = printed.stream()
                .filter(line -> line.rowsBefore() > first)
                .map(line -> new PrintedLine(line.rowsBefore() - first, line.at(), line.text()))
                .toList();
        List<String> cut = List.of("only the end is shown: the replay command shows the rest");
        return new Diagram(header, unit, members, cut, rows.subList(first, rows.size()), rowsInAll, later, beliefs);
    }

    /** This diagram from the names of its columns on. */
    public Diagram withoutHeader() {
        return new Diagram("", unit, members, notes, rows, rowsInAll, printed, beliefs);
    }

    /** What is told of a run above it, without the seed. */
    public static String withoutSeed(String header) {
        return SEED.matcher(header).replaceAll("");
    }

    /** Drawn with ASCII characters, lines separated by {@code \n}. */
    public String text() {
        return text(DiagramText.WIDTH_MAX);
    }

    /** The same with its texts wrapped for a screen with so many columns. */
    public String text(int columns) {
        return new DiagramText(this, Math.min(columns, DiagramText.WIDTH_MAX)).draw();
    }

    /** How many lines it has as text. */
    public int height() {
        return (int) text().lines().count();
    }
}
