package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/** The download of Blackboard's gradebook. An upload finds learners by Username, and columns by their numbers. */
record BlackboardExport(Table table) implements RosterFormat {

    /** {@code SWIM [Total Pts: 20 Score] |1234}. Columns that are calculated, or show no points, do not match. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(.*) \\[Total Pts: (?<maximum>[\\d.,]+)( Score)?] ?\\|(?<key>\\d+)");

    /** A cell such as {@code Needs Grading (17)}. The number is the mark of an earlier attempt. */
    private static final Pattern UNGRADED_ATTEMPT =
            Pattern.compile("(?i)^(?:Needs Grading|Needs Marking|In Progress) ?(?:\\((.*)\\))?$");

    private static final Column USERNAME = Column.text("Username");

    static Optional<RosterFormat> recognise(Table table) {
        return Optional.<RosterFormat>of(new BlackboardExport(table))
                .filter(export ->
                        export.has(USERNAME) && table.header().stream().anyMatch(ASSIGNMENT.asMatchPredicate()));
    }

    @Override
    public Predicate<InputRow> learnerRows() {
        int username = table.indexOf(USERNAME);
        return row -> !row.cell(username).isEmpty();
    }

    @Override
    public MarkColumn column(String assignment) {
        return new AssignmentColumns(table, ASSIGNMENT)
                .withMaximum(assignment, LearningPlatform.BLACKBOARD)
                .orElseGet(() -> new PlainRoster(table).column(assignment));
    }

    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return columnsAndMarks(PersonColumns.ALL.stream(), marks);
    }

    @Override
    public String markIn(String cell) {
        return UNGRADED_ATTEMPT.matcher(cell).replaceFirst("$1");
    }

    /** Blackboard asks for quotes around each cell, and begins its own files with a byte order mark. */
    @Override
    public Stream<String> text(Stream<List<String>> rows) {
        CSVFormat quoted =
                CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();
        return Stream.concat(Stream.of("\ufeff"), rows.map(row -> quoted.format(row.toArray()) + "\r\n"));
    }
}
