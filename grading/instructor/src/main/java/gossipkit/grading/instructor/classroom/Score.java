package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Result;
import java.util.Optional;

/**
 * What the kit gives one part of a submission.
 *
 * @param points of 100
 * @param result the outcome in a line, for a mark that nothing else changes
 * @param summand the outcome as the first line of a sum
 * @param obstacle what prevents a pass, whatever the points are
 */
public record Score(Points points, String result, String summand, Optional<String> obstacle) {

    /** The score of the checks. */
    public static Score of(GradeReport report) {
        boolean graded = report.verdict() == Verdict.GRADED;
        return new Score(
                report.score(),
                graded ? Result.of(report) : NotGraded.text(report),
                "score of the checks: " + report.score(),
                graded && !report.works()
                        ? Optional.of(Result.obstacle(report).orElse("it does not meet all guarantees"))
                        : Optional.empty());
    }

    /** A score that passes by its points alone. */
    public static Score of(Points points, String result) {
        return new Score(points, result, result, Optional.empty());
    }
}
