package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Result;
import java.util.stream.Collectors;

/**
 * What a submission is worth in the end.
 *
 * @param score what the kit gave it, of 100
 * @param points the same after the instructor's adjustments
 * @param passed whether that passes
 * @param remark why, in a line
 */
public record Mark(Points score, Points points, boolean passed, String remark) {

    /** The mark for a report with that feedback. */
    public static Mark of(GradeReport report, Feedback feedback) {
        String result = report.verdict() == Verdict.GRADED ? Result.of(report) : NotGraded.text(report);
        String remark = feedback.adjustments().isEmpty() ? result : String.join("; ", feedback.account(report));
        return new Mark(
                report.score(),
                feedback.points(report.score()),
                feedback.passes(report),
                remark.replaceAll("\\s+", " "));
    }

    /**
     * The mark for a score that no report tells of.
     *
     * @param passMark in points of 100
     */
    public static Mark of(Points score, String reason, Feedback feedback, int passMark) {
        Points points = feedback.points(score);
        String adjusted = feedback.adjustments().stream().map(one -> "; " + one).collect(Collectors.joining());
        return new Mark(
                score,
                points,
                points.value() >= passMark,
                Harmless.line((reason + adjusted).replaceAll("\\s+", " "), Harmless.CHARS_MAX));
    }
}
