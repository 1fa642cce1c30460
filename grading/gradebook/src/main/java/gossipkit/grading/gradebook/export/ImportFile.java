package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.ExportRecord.Export;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.LearningPlatform;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.MoodleCourseExport;
import gossipkit.grading.gradebook.platform.PlainRoster;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.report.marking.Mark;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;

/** The roster with marks in it, as its platform takes it back. Who has no mark keeps what the roster says. */
public final class ImportFile {

    private static final Column COMMENTS = Column.text(
            "Feedback comments",
            "Feedback als Kommentar",
            "Feedback par commentaires",
            "Commentaires de feedback",
            "Comentarios de retroalimentación");

    /** These begin like a formula and are none. Moodle writes a dash where there is no date. */
    private static final Pattern NO_FORMULA = Pattern.compile("-|[-+]\\d+([.,]\\d+)?");

    /** The notice for a changed row whose comment has text by the instructor. */
    public static final Notice FLATTENED_COMMENT = new Notice(
            Notice.Kind.COMMENT,
            "your comment stays, but loses any links, lists and <bracketed> words: the platform does not export them");

    private final RosterFormat format;
    private final MarkColumn column;
    private final int comments;

    /** The platform would store the comments as they are uploaded, so a wrong guess of their letters would stay. */
    private final boolean omitsComments;

    private final boolean isAllOrNothing;

    private final String kind;
    private final ExportRecord exported;
    private final boolean overwrite;

    /**
     * @param assignment the name of the column for the marks, or some whole words of it
     * @param kind what is graded; the kit's marks of another kind are kept like the instructor's
     * @param overwrite whether marks that somebody else has entered are replaced
     * @throws UsageError if the roster has no place for these marks
     */
    public ImportFile(Table roster, String assignment, String kind, ExportRecord exported, boolean overwrite) {
        MoodleCourseExport.refuse(roster);
        this.format = LearningPlatform.formatOf(roster);
        this.column = format.column(assignment);
        this.comments = roster.indexOf(COMMENTS);
        this.omitsComments = comments != column.index() && roster.hasGuessedLetters(comments);
        this.isAllOrNothing = roster.rows().stream()
                .filter(format.learnerRows())
                .map(row -> row.cell(column.index()))
                .filter(cell -> CellNumbers.parse(cell).orElse(BigDecimal.ZERO).signum() != 0)
                .allMatch(cell -> column.shows(cell, column.cell(Points.of(100), true)));
        this.kind = kind;
        this.exported = exported;
        this.overwrite = overwrite;
    }

    MarkColumn column() {
        return column;
    }

    RosterFormat format() {
        return format;
    }

    /** Whether each mark in the roster is 0 or the maximum. */
    boolean isAllOrNothing() {
        return isAllOrNothing;
    }

    RosterCell cellOf(Learner learner) {
        InputRow row = format.rowOf(learner);
        String comment = hasComments() ? format.comment(row.cell(comments)) : "";
        return new RosterCell(column, format.markIn(row.cell(column.index())), comment, exported.to(column, learner));
    }

    /** Why that mark is not written. */
    Optional<MarkOmission> conflict(Learner learner, Mark mark) {
        RosterCell cell = cellOf(learner);
        Optional<String> locked = format.whyLocked(learner);
        if (locked.isEmpty() && cell.isExemption()) {
            locked = Optional.of("the roster already has " + cell.text() + ", which the kit never replaces: "
                    + format.howToClear(cell.text()) + " to give " + written(mark));
        }
        return locked.map(why -> new MarkOmission(MarkOmission.Kind.LOCKED, why))
                .or(() -> whyKept(cell, mark).map(why -> new MarkOmission(MarkOmission.Kind.OTHER_MARK, why)));
    }

    /** A warning if the roster may have been downloaded before the last export was uploaded. */
    public Optional<String> whyOutdated(Roster roster) {
        boolean isListOfNames = format instanceof PlainRoster
                && column.index() >= format.table().width();
        long missing = roster.learners().stream()
                .map(this::cellOf)
                .filter(RosterCell::precedesLastExport)
                .count();
        if (isListOfNames || missing == 0) {
            return Optional.empty();
        }
        return Optional.of(format.table().source() + " lacks " + Plural.counted(missing, "mark", "marks")
                + " of the last export. If you have uploaded that, download the roster again:"
                + " with an outdated one, the next upload can replace marks that you have entered since");
    }

    /** A warning if the files to upload lack the roster's column of comments. */
    public Optional<String> whyWithoutComments() {
        return Optional.of(format.table().source() + " is not UTF-8, so the files to upload have no comments, which"
                        + " could replace yours with wrong letters. To upload comments too, save it as \"CSV UTF-8\"")
                .filter(any -> omitsComments);
    }

    private Optional<String> whyKept(RosterCell cell, Mark mark) {
        String has = "the roster already has " + cell.text();
        if (overwrite || cell.isEmpty()) {
            return Optional.empty();
        }
        String advice = "add --overwrite to replace it with " + written(mark);
        if (cell.source().isEmpty()) {
            return cell.shows(mark) ? Optional.empty() : Optional.of(has + ": " + advice);
        }
        Export source = cell.source().orElseThrow();
        if (!source.kind().equals(kind)) {
            return Optional.of(has + ", the mark for " + source.kind()
                    + ": check that this is the right column, and then " + advice);
        }
        return cell.adjustmentsLostBy(mark)
                .filter(any -> source.migrated() && mark.account().isEmpty())
                .map(lost -> has + ", with \"" + lost + "\": give --adjust or --late again, or " + advice);
    }

    /** Whether writing that mark changes the learner's mark or comment. */
    boolean changes(Learner learner, Mark mark) {
        RosterCell cell = cellOf(learner);
        boolean hiddenByRounding = cell.source()
                .filter(export -> !export.mark().equals(written(mark)))
                .isPresent();
        return !cell.shows(mark) || hiddenByRounding || hasComments() && cell.lacks(remarkOf(mark));
    }

    /** What the instructor should know of a row that changes. */
    List<Notice> notices(Learner learner, Mark mark) {
        RosterCell cell = cellOf(learner);
        List<Notice> notices = new ArrayList<>();
        boolean replaces = !cell.isEmpty() && !cell.shows(mark);
        if (replaces) {
            notices.add(new Notice(
                    Notice.Kind.CHANGE,
                    cell.text() + " -> " + written(mark)
                            + cell.adjustmentsLostBy(mark)
                                    .map(lost -> ", now without \"" + lost + "\"")
                                    .orElse("")));
        }
        if (cell.hasInstructorsText() && replaces && cell.sourceOfComment().isEmpty()) {
            notices.add(new Notice(Notice.Kind.COMMENT, "the comment stays, and may speak of the old mark"));
        }
        if (cell.hasInstructorsText() && format.isOfOneAssignment()) {
            notices.add(FLATTENED_COMMENT);
        }
        return notices;
    }

    /** The record after those marks are exported. */
    ExportRecord recordWith(Map<Learner, Mark> marks) {
        List<Export> exports = new ArrayList<>();
        marks.forEach((learner, mark) -> {
            RosterCell cell = cellOf(learner);
            // The instructor's mark stays the instructor's, even while the kit agrees with it.
            boolean isInstructors =
                    !overwrite && !cell.isEmpty() && cell.source().isEmpty();
            Export now = new Export(
                    column.key(), learner.key(), kind, isInstructors ? "" : written(mark), remarkOf(mark), false);
            cell.current().stream()
                    .filter(earlier -> !earlier.mark().equals(now.mark())
                            || !earlier.remark().equals(now.remark()))
                    .forEach(exports::add);
            exports.add(now);
        });
        return exported.with(exports);
    }

    String written(Mark mark) {
        return column.cell(mark.points(), mark.passed());
    }

    private static String remarkOf(Mark mark) {
        return CsvLine.text(mark.remark());
    }

    private boolean hasComments() {
        return comments >= 0 && comments != column.index() && !omitsComments;
    }

    /** Writes the whole roster, with those marks in it. A platform gets no row that it could not import. */
    void write(Path file, Map<Learner, Mark> marks) throws IOException {
        Predicate<InputRow> isKept = format.learnerRows();
        write(file, marks, row -> isKept.test(format.table().rows().get(row)));
    }

    /** Writes the header, any row with the maximum, and only the rows with those marks. */
    void writeRowsOnly(Path file, Map<Learner, Mark> marks) throws IOException {
        Set<Integer> rows = marks.keySet().stream().map(Learner::row).collect(Collectors.toCollection(HashSet::new));
        format.pointsPossible().map(format.table().rows()::indexOf).ifPresent(rows::add);
        write(file, marks, rows::contains);
    }

    /** Holds one line at a time: with all its empty cells, the file can be much larger than the roster. */
    private void write(Path file, Map<Learner, Mark> marks, IntPredicate isWritten) throws IOException {
        Map<Integer, Map<Integer, String>> newCells = new HashMap<>();
        marks.forEach((learner, mark) -> newCells.put(learner.row(), cellsOf(learner, mark)));
        List<Integer> columns = format.writtenColumns(column).stream()
                .filter(index -> index != comments || !omitsComments)
                .toList();
        List<InputRow> rows = format.table().rows();
        Stream<List<String>> lines = Stream.concat(
                Stream.of(line(columns, format.table().header(), Map.of(column.index(), column.name()))),
                IntStream.range(0, rows.size())
                        .filter(isWritten)
                        .mapToObj(row -> line(columns, rows.get(row).cells(), newCells.getOrDefault(row, Map.of()))));
        try (Writer out = Files.newBufferedWriter(file)) {
            IOConsumer.forEach(format.text(lines), out::write);
        }
    }

    /** The mark and the comment, by their columns. */
    private Map<Integer, String> cellsOf(Learner learner, Mark mark) {
        String cell = format.cellFor(written(mark), column);
        return hasComments()
                ? Map.of(column.index(), cell, comments, cellOf(learner).commentWith(remarkOf(mark)))
                : Map.of(column.index(), cell);
    }

    private List<String> line(List<Integer> columns, List<String> cells, Map<Integer, String> newCells) {
        return columns.stream()
                .map(index ->
                        guarded(newCells.getOrDefault(index, index < cells.size() ? cells.get(index) : ""), index))
                .toList();
    }

    /** A cell that no spreadsheet takes for a formula. Platforms find a learner by a number, so a name may change. */
    private String guarded(String text, int index) {
        String cell = format.escape(text, index == comments);
        // A platform finds the item of a scale by its exact text.
        boolean isItem = index == column.index()
                && column.scale().filter(scale -> scale.has(cell)).isPresent();
        return isItem || !CsvLine.isFormula(cell) || NO_FORMULA.matcher(cell).matches() ? cell : "'" + cell;
    }
}
