package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.Table;
import java.util.regex.Pattern;

/**
 * Moodle's export of a whole course's grades, which cannot be the roster. It states no maximum, and lacks the numbers
 * by which an assignment knows its learners.
 */
public final class MoodleCourseExport {

    private static final Column EXPORTED_AT = Column.text(
            "Last downloaded from this course",
            "Zuletzt aus diesem Kurs geladen",
            "Dernier téléchargement depuis ce cours",
            "Último descargado desde este curso");

    /** A grade item and its display type, as in {@code Assignment: SWIM (Real)}. */
    private static final Pattern GRADE_ITEM = Pattern.compile(
            "(?iu)(Course total|Kurs gesamt|Total du cours|Total del curso|(Assignment|Aufgabe|Devoir|Tarea)\\h*:.+)\\h"
                    + "\\((Real|Punkte|Brut|Percentage|Prozent\\w*|Pourcentage|Porcentaje|Letter|Note|Lettre|Letra)\\)");

    private MoodleCourseExport() {}

    /** @throws UsageError if the table is such an export */
    public static void refuse(Table table) {
        if (!table.indexesOf(EXPORTED_AT).isEmpty()
                || table.header().stream().anyMatch(GRADE_ITEM.asMatchPredicate())) {
            throw new UsageError(table.source() + " is Moodle's export of the whole course, which does not say what an"
                    + " assignment is worth. Use the assignment's grading worksheet: in its settings, enable the"
                    + " feedback type \"Offline grading worksheet\". Then open its submissions, and choose \"Download"
                    + " grading worksheet\"");
        }
    }
}
