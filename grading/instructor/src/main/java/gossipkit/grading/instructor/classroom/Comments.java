package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Layout;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an instructor says to all who make the same mistake.
 *
 * @param byCheck each comment, safe to print, by the id of the check that shows the mistake
 */
public record Comments(SortedMap<String, String> byCheck) {

    /** Nothing is said. */
    public static final Comments NONE = new Comments(Collections.emptySortedMap());

    private static final Column CHECK = Column.text("check", "Check ID", "Check name", "Test");
    private static final Column COMMENT = Column.sentence("comment", "Comments", "Feedback", "Text", "Note");

    /** What {@link #of} reads. */
    public static final Layout LAYOUT = Layout.of(CHECK, COMMENT);

    /**
     * @param checks the ids that reports use
     * @throws UsageError if a row names no check
     */
    public static Comments of(Table table, Collection<String> checks) {
        int check = table.indexOf(CHECK);
        int comment = table.indexOf(COMMENT);
        SortedMap<String, String> comments = new TreeMap<>();
        for (Row row : table.rows(above -> checks.contains(above.cell(check)))) {
            String id = checks.stream()
                    .filter(row.cell(check)::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(() -> row.wrong(
                            check, "is no check of this lab: class.html names the check of each shared mistake"));
            if (!row.cell(comment).isEmpty()) {
                comments.merge(id, Harmless.block(row.cell(comment)), (one, more) -> one + "\n" + more);
            }
        }
        return new Comments(comments);
    }

    /** Those for the author of that report. */
    public List<String> on(GradeReport report) {
        return report.mistakes().stream()
                .map(CheckReport::id)
                .filter(byCheck::containsKey)
                .map(check -> "on " + check + ": " + byCheck.get(check))
                .toList();
    }
}
