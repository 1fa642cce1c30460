package gossipkit.grading.instructor.classroom;

import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import gossipkit.grading.instructor.classroom.table.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whose columns a roster has. */
enum RosterFormat {
    /** The grading worksheet of an assignment. */
    MOODLE,
    /** The export of the gradebook. */
    CANVAS,
    /** Any other table with names, ids or e-mail addresses. */
    PLAIN;

    static final Column GRADE = Column.text("Grade", "Bewertung", "Note", "Calificación");
    static final Column SECTION = Column.text("Section");

    /** Canvas calls the column of an assignment {@code SWIM (1234)}. */
    static final Pattern ASSIGNMENT = Pattern.compile("(.*) \\(\\d+\\)");

    private static final Pattern POINTS_POSSIBLE = Pattern.compile("(?i)Points\\hPossible");
    private static final Column IDENTIFIER = Column.text("Identifier");
    private static final Column STUDENT = Column.text("Student", "LastName");

    /** The key of Moodle's word for a learner whose name it hides. */
    private static final String PARTICIPANT = "(participante?|teilnehmer(in)?)";

    static RosterFormat of(Table table) {
        int id = new PersonColumns(table).platformIdColumn();
        boolean hasParticipants = table.rows().stream()
                .limit(1)
                .anyMatch(row -> Words.key(row.cell(id)).matches(PARTICIPANT + "\\d+"));
        if (has(table, GRADE) && (hasParticipants || has(table, IDENTIFIER))) {
            return MOODLE;
        }
        // A plain table may have any one of these.
        long signsOfCanvas = Stream.of(
                        has(table, SECTION),
                        table.header().stream().anyMatch(ASSIGNMENT.asMatchPredicate()),
                        table.rows().stream().anyMatch(RosterFormat::isPointsPossible))
                .filter(Boolean::booleanValue)
                .count();
        return id >= 0 && has(table, STUDENT) && signsOfCanvas > 1 ? CANVAS : PLAIN;
    }

    private static boolean has(Table table, Column column) {
        return !table.indexesOf(column).isEmpty();
    }

    /** Whether Moodle has written that in place of a name. */
    static boolean isHiddenName(String name) {
        return Words.key(name).matches(PARTICIPANT);
    }

    /** Whether that is the row in which Canvas says what each assignment is worth. */
    static boolean isPointsPossible(Row row) {
        return row.cells().stream().anyMatch(POINTS_POSSIBLE.asMatchPredicate());
    }

    /** Who stands in that row; nobody in those where Canvas describes its assignments. */
    Optional<Learner> learner(PersonColumns columns, Row row, int number) {
        String id = this == PLAIN
                ? ""
                : PersonColumns.id(row, columns.platformIdColumn()).replaceAll("\\D", "");
        if (isPointsPossible(row) || this != PLAIN && id.isEmpty()) {
            return Optional.empty();
        }
        List<String> ids = columns.idColumns().stream()
                .filter(column -> !(columns.mayBeOfPlatform(column)
                        && PersonColumns.id(row, column).equals(id)))
                .map(column -> PersonColumns.id(row, column))
                .filter(other -> !other.isEmpty())
                .toList();
        String name = columns.name(row);
        if (!name.isEmpty()) {
            return Optional.of(new Learner(name, true, id, ids, number));
        }
        Optional<String> instead =
                this == MOODLE ? Optional.of("Participant") : ids.stream().findFirst();
        return instead.map(label -> new Learner(label, false, id, ids, number));
    }
}
