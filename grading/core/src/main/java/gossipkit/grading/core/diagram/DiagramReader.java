package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.ShortHashes;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a diagram of a run: reads its rows, selects those that a reader needs, and gives each member a column. */
final class DiagramReader {

    /** The settings, the names of the columns, and two notes. */
    private static final int HEAD_LINES = 4;

    /** A shorter prelude is drawn: its note would save nothing. */
    private static final int PRELUDE_MIN = 2;

    private static final int PRINTED_LINES_MAX = 10;

    private final Story story;
    private final List<CallOutput> prints;
    private final List<RecordedCall> calls;
    private final Optional<FailedStep> failed;

    DiagramReader(Story story, List<CallOutput> prints, List<RecordedCall> calls, Optional<FailedStep> failed) {
        this.story = story;
        this.prints = prints;
        this.calls = calls;
        this.failed = failed;
    }

    Optional<Diagram> read(Optional<String> about, boolean breaksGuarantee) {
        List<Row> all = RowReader.rows(story, calls, failed, 0);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        int rowsInAll = all.size() + (int) story.earlier();
        if (Selection.fits(all, Diagram.WHOLE_ROWS_MAX)) {
            return Optional.of(diagram(select(all, true, about, breaksGuarantee), unknown(), rowsInAll));
        }
        Story.Prelude prelude = story.prelude();
        List<Row> rest = RowReader.rows(story, calls, failed, prelude.events());
        int earlier = all.size() - rest.size();
        boolean failsInPrelude = all.stream().anyMatch(row -> row.isMarked() && row.event() < prelude.events());
        if (earlier < PRELUDE_MIN || failsInPrelude) {
            return Optional.of(diagram(select(all, false, about, breaksGuarantee), unknown(), rowsInAll));
        }
        boolean whole = story.alone() && Selection.fits(rest, Diagram.WHOLE_ROWS_MAX);
        return Optional.of(diagram(
                select(rest, whole, about, breaksGuarantee), earlier + " lines in which " + prelude.told(), rowsInAll));
    }

    private static Selection select(List<Row> rows, boolean whole, Optional<String> about, boolean breaksGuarantee) {
        if (breaksGuarantee && !whole) {
            return Selection.ofTurningPoints(rows, Diagram.WHOLE_ROWS_MAX, about);
        }
        int rowsMax = whole ? Diagram.WHOLE_ROWS_MAX : Diagram.LINES_MAX - HEAD_LINES;
        return Selection.ofEnd(rows, rowsMax, about);
    }

    private String unknown() {
        return story.earlier() == 0 ? "" : story.earlier() + " events that were not recorded";
    }

    private Diagram diagram(Selection selection, String before, int rowsInAll) {
        List<String> notes = Stream.concat(
                        note("before: ", before),
                        note("omitted to keep this short: ", String.join(", ", selection.leftOut())))
                .toList();
        List<String> members = selection.members();
        String texts = selection.rows().stream().map(row -> row.text(members)).collect(Collectors.joining(" "));
        UnaryOperator<String> shortened = ShortHashes.collideIn(texts) ? UnaryOperator.identity() : ShortHashes::in;
        List<DiagramRow> rows = IntStream.range(0, selection.rows().size())
                .mapToObj(i -> row(selection.rows().get(i), selection.gapBefore(i), members, shortened))
                .toList();
        return new Diagram(story.header(), story.unit(), members, notes, rows, rowsInAll, printed(selection));
    }

    /** The last calls that printed, of the members that are drawn. */
    private List<PrintedLine> printed(Selection selection) {
        List<PrintedLine> lines = new ArrayList<>();
        for (int index = prints.size() - 1; index >= 0; index--) {
            CallOutput print = prints.get(index);
            if (!print.memberIn(story).map(selection.members()::contains).orElse(true)) {
                continue;
            }
            List<PrintedLine> ofCall = print.lines(story, selection.rows());
            if (lines.size() + ofCall.size() > PRINTED_LINES_MAX) {
                if (lines.isEmpty()) {
                    lines.addAll(ofCall.subList(0, PRINTED_LINES_MAX));
                }
                PrintedLine first = lines.get(0);
                lines.add(
                        0,
                        new PrintedLine(
                                first.rowsBefore(), first.at(), "... more was printed: replay --html shows it"));
                break;
            }
            lines.addAll(0, ofCall);
        }
        return lines;
    }

    private static Stream<String> note(String label, String text) {
        return text.isEmpty() ? Stream.empty() : Stream.of(label + text);
    }

    private DiagramRow row(Row row, int leftOutBefore, List<String> members, UnaryOperator<String> shortened) {
        return new DiagramRow(
                leftOutBefore,
                row.at(),
                row.member().filter(members::contains).map(members::indexOf),
                row.mark(),
                row.arrow().filter(arrow -> arrow.isSeenBy(members)).map(arrow -> arrow(arrow, members)),
                columns(row.down(), members),
                shortened.apply(row.text(members)),
                row.lastCall(),
                row.begins().map(DiagramCall::of));
    }

    private static DiagramArrow arrow(Arrow arrow, List<String> members) {
        List<Integer> to = columns(arrow.to(), members);
        boolean eachArrival = arrow.arrivals().size() == arrow.to().size()
                && to.size() == arrow.to().size();
        return new DiagramArrow(
                members.indexOf(arrow.from()),
                to,
                arrow.isLost(),
                eachArrival ? arrow.arrivals() : List.of(),
                arrow.label());
    }

    private static List<Integer> columns(Collection<String> some, List<String> members) {
        return some.stream().filter(members::contains).map(members::indexOf).toList();
    }
}
