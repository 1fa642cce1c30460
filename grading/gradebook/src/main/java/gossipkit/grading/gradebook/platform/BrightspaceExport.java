package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The export of Brightspace's grades. An import takes only the ids, the marks, and the column that ends each line. */
record BrightspaceExport(Table table) implements RosterFormat {

    /** {@code SWIM Points Grade <Numeric MaxPoints:20 Weight:10>}. */
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?<key>.*) Points Grade <Numeric MaxPoints:(?<maximum>[\\d.,]+).*>");

    private static final Column IDS = Column.text("OrgDefinedId", "Username");
    private static final Column END_OF_LINE = Column.text("End-of-Line Indicator");

    static Optional<RosterFormat> recognise(Table table) {
        return Optional.<RosterFormat>of(new BrightspaceExport(table))
                .filter(export -> export.has(IDS) && export.has(END_OF_LINE));
    }

    @Override
    public Predicate<InputRow> learnerRows() {
        List<Integer> ids = table.indexesOf(IDS);
        return row -> ids.stream().anyMatch(id -> !row.cell(id).isEmpty());
    }

    @Override
    public MarkColumn column(String assignment) {
        return new AssignmentColumns(table, ASSIGNMENT)
                .withMaximum(assignment, LearningPlatform.BRIGHTSPACE)
                .orElseGet(() ->
                        new PlainRoster(table).column(assignment.replaceFirst("( Points Grade)?$", " Points Grade")));
    }

    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return Stream.concat(columnsAndMarks(Stream.of(IDS), marks).stream(), Stream.of(table.indexOf(END_OF_LINE)))
                .toList();
    }

    @Override
    public String idIn(String cell) {
        return cell.replaceFirst("^#", "");
    }
}
