package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the gradebook file of a {@link LearningPlatform} is read and written. The defaults suit a file with only names and marks. */
public interface RosterFormat {

    /** Begins the row that says what each assignment is worth. */
    Pattern POINTS_POSSIBLE = Pattern.compile("(?i)Points\\hPossible");

    Table table();

    /**
     * @param assignment the name of the column, or some whole words of it
     * @throws UsageError if the table has no place for the marks, or no usable maximum
     */
    MarkColumn column(String assignment);

    /** The columns that go back to the platform, in their order. */
    List<Integer> writtenColumns(MarkColumn marks);

    /** Whether the table has the numbers by which the platform names downloads. */
    default boolean hasPlatformIds() {
        return false;
    }

    /** Whether learners' numbers hold for one assignment only, and so may stand in for hidden names. */
    default boolean isOfOneAssignment() {
        return false;
    }

    /** Whether the download of a team has the number of a member, and not one of its own. */
    default boolean numbersTeamsByMember() {
        return false;
    }

    default boolean hasStatus() {
        return false;
    }

    default SubmissionStatus statusOf(Learner learner) {
        return SubmissionStatus.UNKNOWN;
    }

    /** @throws UsageError if the learner has a hand-in time that cannot be read */
    default void requireReadableTime(Learner learner) {}

    /** The header of a column that may give the learner a later due date, but that {@link #dueDateOf} cannot read. */
    default Optional<String> unreadDueDateOf(Learner learner, LocalDateTime due) {
        return Optional.empty();
    }

    default Optional<LocalDateTime> handInTimeOf(Learner learner) {
        return Optional.empty();
    }

    /** The learner's own due date. Like a hand-in time, it is by the clock of the deadline's time zone. */
    default Optional<LocalDateTime> dueDateOf(Learner learner) {
        return Optional.empty();
    }

    /** Why the platform would ignore a new mark, and what to do. */
    default Optional<String> whyLocked(Learner learner) {
        return Optional.empty();
    }

    /** What to do on the platform so that a cell with that word takes a mark. */
    default String howToClear(String word) {
        return "clear it there";
    }

    /** An exported id, without what the platform adds to it. */
    default String idIn(String cell) {
        return cell;
    }

    /** An exported mark, without what the platform or {@link #cellFor} adds to it. */
    default String markIn(String cell) {
        return cell;
    }

    /** The cell from which the platform imports that mark. */
    default String cellFor(String mark, MarkColumn column) {
        return mark;
    }

    /** The text of the file that the platform imports, in pieces. */
    default Stream<String> text(Stream<List<String>> rows) {
        return rows.map(CsvLine::of);
    }

    /** Those columns in the table's order, and then that of the marks. */
    default List<Integer> columnsAndMarks(Stream<Column> columns, MarkColumn marks) {
        Stream<Integer> found = columns.flatMap(column -> table().indexesOf(column).stream());
        return Stream.concat(found.distinct().sorted(), Stream.of(marks.index()))
                .toList();
    }

    /** An exported comment, in the form that the platform imports. */
    default String comment(String cell) {
        return cell;
    }

    /** The cell from which the platform reads that text. */
    default String escape(String text, boolean isComment) {
        return text;
    }

    default boolean has(Column column) {
        return !table().indexesOf(column).isEmpty();
    }

    default InputRow rowOf(Learner learner) {
        return table().rows().get(learner.row());
    }

    default Optional<InputRow> pointsPossible() {
        return table().rows().stream().filter(RosterFormat::isPointsPossible).findFirst();
    }

    private static boolean isPointsPossible(InputRow row) {
        return row.cells().stream().anyMatch(POINTS_POSSIBLE.asMatchPredicate());
    }

    /** Accepts the rows that identify a learner as the platform does. A plain table has no such rule. */
    default Predicate<InputRow> learnerRows() {
        return _ -> true;
    }

    /** The platform's numbers of the accounts with which teachers see the course as a learner does. */
    default Set<String> testStudents() {
        return Set.of();
    }

    /** Who stands in one of the {@link #learnerRows}; nobody in the row that has the maximum. */
    default Optional<Learner> learner(PersonColumns columns, InputRow row, int number) {
        String id = hasPlatformIds() ? columns.platformNumber(row) : "";
        if (isPointsPossible(row)) {
            return Optional.empty();
        }
        List<String> ids = columns.idColumns().stream()
                .filter(column -> !(columns.mayBeOfPlatform(column)
                        && PersonColumns.id(row, column).equals(id)))
                .map(column -> idIn(PersonColumns.id(row, column)))
                .filter(other -> !other.isEmpty())
                .toList();
        String name = columns.name(row);
        if (!name.isEmpty()) {
            return Optional.of(new Learner(name, true, id, ids, number));
        }
        Optional<String> instead =
                isOfOneAssignment() ? Optional.of("Participant") : ids.stream().findFirst();
        return instead.map(label -> new Learner(label, false, id, ids, number));
    }
}
