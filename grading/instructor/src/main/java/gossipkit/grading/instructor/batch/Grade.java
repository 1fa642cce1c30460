package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.report.text.Result;
import java.util.List;

/**
 * What became of a submission, in a line.
 *
 * @param name the submission's name
 * @param folder the name of the folder with its reports
 * @param verdict whether there is a grade
 * @param passed whether it passed
 * @param reason why it did not, in a line, or nothing
 * @param score all points
 * @param items the points of each item, in the rubric's order
 * @param bonus the points of the bonus, no part of the score
 */
public record Grade(
        String name,
        String folder,
        Verdict verdict,
        boolean passed,
        String reason,
        Points score,
        List<Points> items,
        Points bonus) {

    private static final int REASON_CHARS_MAX = 300;

    static Grade of(Submission submission, GradeReport report) {
        return new Grade(
                submission.name(),
                submission.folder(),
                report.verdict(),
                report.passed(),
                Harmless.line(Result.reason(report).orElse("").replaceAll("\\s+", " "), REASON_CHARS_MAX),
                report.score(),
                report.items().stream().map(ItemReport::points).toList(),
                report.bonus());
    }

    /** Whether the score counts, see {@link Verdict#hasScore()}. */
    public boolean counts() {
        return verdict.hasScore();
    }
}
