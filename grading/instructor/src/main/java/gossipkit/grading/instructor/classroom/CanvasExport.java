package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import gossipkit.grading.instructor.classroom.table.Words;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The export of Canvas's gradebook. */
record CanvasExport(Table table) implements RosterFormat {

    /** Canvas calls the column of an assignment {@code SWIM (1234)}. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(.*) \\(\\d+\\)");

    private static final Column SECTION = Column.text("Section");

    private static final Column STUDENT = Column.text("Student", "LastName");
    private static final Column CANVAS_IDS = Column.text("Integration ID", "Root Account");
    private static final int LIST_CHARS_MAX = 1_000;

    static Optional<RosterFormat> recognise(Table table) {
        CanvasExport export = new CanvasExport(table);
        // A plain table may have any one of these.
        long signs = Stream.of(
                        export.has(SECTION),
                        table.header().stream().anyMatch(ASSIGNMENT.asMatchPredicate()),
                        export.pointsPossible().isPresent())
                .filter(Boolean::booleanValue)
                .count();
        return export.has(PersonColumns.ID) && export.has(STUDENT) && signs > 1
                ? Optional.of(export)
                : Optional.empty();
    }

    @Override
    public boolean numbersTeamsByMember() {
        return true;
    }

    @Override
    public MarkColumn column(String assignment) {
        List<String> words = Words.of(assignment);
        List<Integer> meant = assignments(
                name -> Words.of(name).equals(words) || Words.of(titleOf(name)).equals(words));
        if (meant.isEmpty() && !words.isEmpty()) {
            meant = assignments(name -> Collections.indexOfSubList(Words.of(name), words) >= 0);
        }
        if (meant.size() != 1) {
            String choice = (meant.isEmpty() ? assignments(name -> true) : meant)
                    .stream()
                            .map(index -> "\"" + table.header().get(index) + "\"")
                            .collect(Collectors.joining(", "));
            throw new UsageError(table.source() + " has " + (meant.isEmpty() ? "no" : meant.size())
                    + " assignments with \"" + assignment + "\" as whole words in their names: choose one with"
                    + " --column, from " + Harmless.line(choice, LIST_CHARS_MAX));
        }
        Row possible = pointsPossible()
                .orElseThrow(() -> new UsageError(table.source()
                        + " has no row Points Possible, so the maximum is unknown: export the gradebook again"));
        int index = meant.get(0);
        String name = table.header().get(index);
        // An assignment keeps its number when it is renamed.
        String key = "Canvas" + name.substring(titleOf(name).length());
        return new MarkColumn(index, name, key, Optional.of(MarkColumn.maximumIn(possible, index)));
    }

    private List<Integer> assignments(Predicate<String> isMeant) {
        Predicate<String> wanted = ASSIGNMENT.asMatchPredicate().and(isMeant);
        return IntStream.range(0, table.header().size())
                .filter(index -> wanted.test(table.header().get(index)))
                .boxed()
                .toList();
    }

    private static String titleOf(String assignment) {
        return ASSIGNMENT.matcher(assignment).replaceFirst("$1");
    }

    /** Canvas would also import the other assignments, as they were on the day of the export. */
    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        Stream<Integer> ofLearner = Stream.concat(PersonColumns.ALL.stream(), Stream.of(SECTION, CANVAS_IDS))
                .flatMap(column -> table.indexesOf(column).stream())
                .distinct()
                .sorted();
        return Stream.concat(ofLearner, Stream.of(marks.index())).toList();
    }
}
