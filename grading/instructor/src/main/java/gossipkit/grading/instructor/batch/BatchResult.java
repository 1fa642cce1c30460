package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.instructor.classroom.Gradebook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What became of a batch.
 *
 * @param grades of all submissions, sorted by name
 * @param gradedNow how many were given to a worker by this call
 * @param submissions what was found in the folder
 * @param gradebook the marks of their authors
 */
public record BatchResult(List<Grade> grades, int gradedNow, Submissions submissions, Gradebook gradebook) {

    private static final int LEFT_OUT_CHARS_MAX = 200;

    /** How many have no verdict but the grader's own fault. */
    public long faults() {
        return grades.stream()
                .filter(grade -> grade.verdict() == Verdict.GRADER_ERROR)
                .count();
    }

    /** What the batch says at its end: some lines, each ended by {@code \n}. */
    public String summary(BatchOrder order) {
        String text = grades.size() + " submissions: " + counts() + "\n"
                + "graded as the lab " + order.lab() + "\n"
                + order.lab().terms().headingLine()
                + submissions.naming() + "\n"
                + "graded now: " + gradedNow + "; the others were graded before, are identical to"
                + " another one, or could not be read\n"
                + "grades: " + order.out().resolve("grades.csv") + "\n"
                + "cohort report: " + order.out().resolve("class.html") + "\n"
                + "reports: " + order.out().resolve("reports") + ", a folder for each\n";
        if (order.seed().hidden()) {
            text += "private reports with replay tokens, only for you: "
                    + order.out().resolve("private") + "\n";
        }
        if (!submissions.leftOut().isEmpty()) {
            text += "skipped, since they are no submissions: "
                    + Harmless.line(String.join(", ", submissions.leftOut()), LEFT_OUT_CHARS_MAX) + "\n";
        }
        return text + gradebook.summary(order.out());
    }

    private String counts() {
        List<String> parts = new ArrayList<>();
        count(Grade::passed, "passed", parts);
        count(grade -> grade.verdict() == Verdict.GRADED && !grade.passed(), "not passed", parts);
        for (Verdict verdict : Verdict.values()) {
            if (verdict != Verdict.GRADED) {
                count(grade -> grade.verdict() == verdict, verdict.name(), parts);
            }
        }
        return String.join(", ", parts);
    }

    private void count(Predicate<Grade> kind, String name, List<String> parts) {
        long count = grades.stream().filter(kind).count();
        if (count > 0) {
            parts.add(count + " " + name);
        }
    }
}
