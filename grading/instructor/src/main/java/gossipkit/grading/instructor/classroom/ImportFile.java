package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The roster with marks in it, as its platform takes it back. Who has no mark keeps what the roster says. */
public final class ImportFile {

    /** How the reason begins if Moodle would ignore a mark. */
    static final String LOCKED = "the worksheet says that this grade cannot be changed";

    private static final Column COMMENTS = Column.text(
            "Feedback comments",
            "Feedback als Kommentar",
            "Feedback par commentaires",
            "Commentaires de feedback",
            "Comentarios de retroalimentación");

    private static final Column CANVAS_IDS = Column.text("Integration ID", "Root Account");

    /** These begin like a formula and are none. Moodle writes a dash where there is no date. */
    private static final Pattern NO_FORMULA = Pattern.compile("-|[-+]\\d+([.,]\\d+)?");

    private final Table roster;
    private final RosterFormat format;
    private final MarkColumn column;
    private final int comments;
    private final boolean overwrite;

    /**
     * @param assignment the name of the column for the marks; for Canvas, some whole words of it will do
     * @param overwrite whether marks that somebody else has entered are replaced
     * @throws UsageError if the roster has no place for these marks
     */
    public ImportFile(Table roster, String assignment, boolean overwrite) {
        this.roster = roster;
        this.format = RosterFormat.of(roster);
        this.column = MarkColumn.of(roster, assignment);
        this.comments = roster.indexOf(COMMENTS);
        this.overwrite = overwrite;
    }

    MarkColumn column() {
        return column;
    }

    /** Empty unless the roster is Moodle's. */
    Optional<Worksheet> worksheet() {
        return format == RosterFormat.MOODLE ? Optional.of(new Worksheet(roster)) : Optional.empty();
    }

    /**
     * Why that mark is not written: the row is locked, or has another mark, and nothing shows that this is the kit's.
     *
     * @param passMark in points of 100
     */
    Optional<String> conflict(Learner learner, Mark mark, int passMark) {
        if (worksheet().filter(sheet -> sheet.isLocked(learner)).isPresent()) {
            return Optional.of(LOCKED + ": unlock it, or remove its override, in Moodle's gradebook");
        }
        String cell = rowOf(learner).cell(column.index());
        boolean replaceable = overwrite
                || cell.isEmpty()
                || cell.equals("-")
                || column.has(cell, mark)
                || KitComment.markIn(commentOf(rowOf(learner).cell(comments)), passMark)
                        .filter(earlier -> column.hasRounded(cell, earlier))
                        .isPresent();
        return replaceable
                ? Optional.empty()
                : Optional.of(
                        "the roster already has " + cell + ": add --overwrite to replace it with " + column.cell(mark));
    }

    /** Whether writing that mark changes the learner's mark or comment. */
    boolean changes(Learner learner, Mark mark) {
        String cell = rowOf(learner).cell(column.index());
        String comment = commentOf(rowOf(learner).cell(comments));
        boolean sameComment =
                !hasComments() || KitComment.updated(comment, mark.remark()).equals(comment);
        boolean sameMark =
                column.has(cell, mark) || !overwrite && KitComment.isIn(comment) && column.hasRounded(cell, mark);
        return !sameComment || !sameMark;
    }

    /** Whether the learner's comment has more than the kit's text. */
    boolean hasInstructorsText(Learner learner) {
        return KitComment.hasOtherText(commentOf(rowOf(learner).cell(comments)));
    }

    private Row rowOf(Learner learner) {
        return roster.rows().get(learner.row());
    }

    private boolean hasComments() {
        return comments >= 0 && comments != column.index();
    }

    private String commentOf(String cell) {
        return format == RosterFormat.MOODLE ? CommentHtml.ofCell(cell) : cell;
    }

    /** The whole roster, with those marks in it. */
    String text(Map<Learner, Mark> marks) {
        return text(marks, row -> true);
    }

    /** The header, and only the rows with those marks. */
    String rowsOnly(Map<Learner, Mark> marks) {
        return text(marks, marks.keySet().stream().map(Learner::row).collect(Collectors.toSet())::contains);
    }

    private String text(Map<Learner, Mark> marks, IntPredicate isWritten) {
        int width = Math.max(column.index() + 1, widthOf(roster));
        List<List<String>> rows =
                rowsOf(roster).map(cells -> padded(cells, width)).toList();
        rows.get(0).set(column.index(), column.name());
        if (hasComments()) {
            rows.stream().skip(1).forEach(row -> row.set(comments, commentOf(row.get(comments))));
        }
        marks.forEach((learner, mark) -> fill(rows.get(learner.row() + 1), mark));
        List<Integer> written = writtenColumns(width);
        return IntStream.range(0, rows.size())
                .filter(line -> line == 0 || isWritten.test(line - 1))
                .mapToObj(rows::get)
                .map(row -> CsvLine.of(written.stream()
                        .map(index -> guarded(row.get(index), index))
                        .toList()))
                .collect(Collectors.joining());
    }

    /** Up to the last column that has anything in it. */
    static int widthOf(Table table) {
        return rowsOf(table)
                .flatMapToInt(cells -> IntStream.rangeClosed(1, cells.size())
                        .filter(count -> !cells.get(count - 1).isEmpty()))
                .max()
                .orElse(0);
    }

    private static Stream<List<String>> rowsOf(Table table) {
        return Stream.concat(Stream.of(table.header()), table.rows().stream().map(Row::cells));
    }

    private static List<String> padded(List<String> cells, int width) {
        return IntStream.range(0, width)
                .mapToObj(index -> index < cells.size() ? cells.get(index) : "")
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private void fill(List<String> row, Mark mark) {
        row.set(column.index(), column.cell(mark));
        if (hasComments()) {
            row.set(comments, KitComment.updated(row.get(comments), mark.remark()));
        }
    }

    /** Canvas would also import the other assignments, as they were on the day of the export. */
    private List<Integer> writtenColumns(int width) {
        if (format == RosterFormat.PLAIN) {
            return IntStream.range(0, width).boxed().toList();
        }
        List<String> header = padded(roster.header(), width);
        Stream<Integer> named = IntStream.range(0, width)
                .filter(index -> !header.get(index).isEmpty())
                .boxed();
        if (format == RosterFormat.MOODLE) {
            return named.toList();
        }
        Set<Integer> known = Stream.concat(PersonColumns.ALL.stream(), Stream.of(RosterFormat.SECTION, CANVAS_IDS))
                .flatMap(one -> roster.indexesOf(one).stream())
                .collect(Collectors.toSet());
        Stream<Integer> ofLearner = named.filter(known::contains);
        return Stream.concat(ofLearner, Stream.of(column.index())).toList();
    }

    /**
     * A cell that no spreadsheet takes for a formula. The platforms find a learner by a number, so an apostrophe before
     * a name does no harm. Moodle does import the comments, as HTML: there a character reference looks the same.
     */
    private String guarded(String text, int index) {
        String cell = format == RosterFormat.MOODLE ? CommentHtml.withoutBackslashes(text) : text;
        // Moodle finds the item of a scale by its exact text.
        boolean isItem = index == column.index()
                && column.scale().filter(scale -> scale.has(cell)).isPresent();
        if (isItem || !CsvLine.isFormula(cell) || NO_FORMULA.matcher(cell).matches()) {
            return cell;
        }
        return format == RosterFormat.MOODLE && index == comments
                ? "&#" + (int) cell.charAt(0) + ";" + cell.substring(1)
                : "'" + cell;
    }
}
