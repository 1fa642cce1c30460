package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The export of Canvas's gradebook. */
public record CanvasExport(Table table) implements RosterFormat {

    /** Canvas calls the column of an assignment {@code SWIM (1234)}. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(.*) \\(\\d+\\)");

    private static final Column SECTION = Column.text("Section");

    private static final Column LOGIN = Column.text("SIS Login ID");
    private static final Column STUDENT = Column.text("Student", "LastName");
    private static final Column CANVAS_IDS = Column.text("Integration ID", "Root Account");

    static Optional<RosterFormat> recognise(Table table) {
        CanvasExport export = new CanvasExport(table);
        // Two of these three traits are required, since an ordinary table may have one by chance.
        long canvasTraits = Stream.of(
                        export.has(SECTION),
                        table.header().stream().anyMatch(ASSIGNMENT.asMatchPredicate()),
                        export.pointsPossible().isPresent())
                .filter(Boolean::booleanValue)
                .count();
        return export.has(PersonColumns.ID) && export.has(STUDENT) && canvasTraits > 1
                ? Optional.of(export)
                : Optional.empty();
    }

    @Override
    public boolean hasPlatformIds() {
        return true;
    }

    /** Each learner has a number. In a row such as "Total" that may be a count, but the row has no section or login. */
    @Override
    public Predicate<InputRow> learnerRows() {
        PersonColumns columns = new PersonColumns(table);
        Set<String> testStudents = testStudents();
        int section = table.indexOf(SECTION);
        int login = table.indexOf(LOGIN);
        return row -> {
            String number = columns.platformNumber(row);
            boolean isSummary = row.cell(section).isEmpty()
                    && row.cell(login).isEmpty()
                    && Stream.of(columns.name(row), row.cell(columns.platformIdColumn()))
                            .anyMatch(SummaryRow::isLabel);
            return !number.isEmpty() && !isSummary && !testStudents.contains(number);
        };
    }

    @Override
    public Set<String> testStudents() {
        PersonColumns columns = new PersonColumns(table);
        int login = table.indexOf(LOGIN);
        return table.rows().stream()
                .filter(row -> CanvasTestStudent.is(columns.name(row), row.cell(login)))
                .map(columns::platformNumber)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public boolean numbersTeamsByMember() {
        return true;
    }

    @Override
    public String howToClear(String word) {
        return word.equals("N/A")
                ? "the assignment is not assigned to this learner, or is still anonymous. Change that in Canvas, and"
                        + " export the gradebook again"
                : RosterFormat.super.howToClear(word);
    }

    @Override
    public MarkColumn column(String assignment) {
        AssignmentColumns columns = new AssignmentColumns(table, ASSIGNMENT);
        int index = columns.find(assignment).orElseThrow(() -> columns.noSingleMatchError(assignment, List.of()));
        InputRow possible = pointsPossible()
                .orElseThrow(() -> new UsageError(table.source()
                        + " has no row Points Possible, so the maximum is unknown: export the gradebook again"));
        String name = table.header().get(index);
        // An assignment keeps its number when it is renamed.
        String key = "Canvas" + name.substring(columns.titleOf(name).length());
        return new MarkColumn(index, name, key, Optional.of(MarkColumn.maximumIn(possible, index)));
    }

    /** Leaves out the other assignments, or the import would reset their marks to the day of the export. */
    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return columnsAndMarks(Stream.concat(PersonColumns.ALL.stream(), Stream.of(SECTION, CANVAS_IDS)), marks);
    }
}
