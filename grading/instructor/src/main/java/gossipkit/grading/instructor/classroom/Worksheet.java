package gossipkit.grading.instructor.classroom;

import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Table;
import gossipkit.grading.instructor.classroom.table.Words;
import java.util.Set;

/** What Moodle's grading worksheet knows besides names and marks. Each of these columns may be missing. */
record Worksheet(Table table) {

    private static final Column STATUS = Column.text("Status", "Statut", "Estado", "Estatus");
    private static final Column CHANGEABLE = Column.text(
            "Grade can be changed",
            "Bewertung kann geändert werden",
            "La note peut être modifiée",
            "La calificación puede ser cambiada",
            "La calificación puede cambiarse");
    private static final Column GRADED_AT = Column.text(
            "Last modified (grade)",
            "Zuletzt geändert (Bewertung)",
            "Dernière modification (note)",
            "Última modificación (calificación)");
    private static final Column WORKFLOW = Column.text("Marking workflow state");
    private static final Set<String> NO = Set.of("no", "nein", "non");

    boolean hasStatus() {
        return table.indexOf(STATUS) >= 0;
    }

    SubmissionStatus statusOf(Learner learner) {
        return SubmissionStatus.of(cell(learner, STATUS));
    }

    /** Whether Moodle ignores a new mark for this learner. */
    boolean isLocked(Learner learner) {
        return NO.contains(Words.key(cell(learner, CHANGEABLE)));
    }

    /** Whether somebody has entered a mark or a comment for this learner before. */
    boolean wasGraded(Learner learner) {
        return !Words.key(cell(learner, GRADED_AT) + cell(learner, RosterFormat.GRADE))
                .isEmpty();
    }

    /** Whether marks have to be released before learners see them. */
    boolean hasWorkflow() {
        return table.indexOf(WORKFLOW) >= 0;
    }

    private String cell(Learner learner, Column column) {
        return table.rows().get(learner.row()).cell(table.indexOf(column));
    }
}
