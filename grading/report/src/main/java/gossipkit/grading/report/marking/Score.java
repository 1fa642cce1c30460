package gossipkit.grading.report.marking;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.Result;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the kit gives one part of a submission.
 *
 * @param points of 100
 * @param result the outcome in a line, for a mark that nothing else changes
 * @param summand the outcome as the first line of a sum
 * @param obstacle what prevents a pass, whatever the points are
 * @param graded false if the code could not be run
 */
public record Score(Points points, String result, String summand, Optional<String> obstacle, boolean graded) {

    /** A line of code and javac's caret below it, which make no sense once lines are joined. */
    private static final Pattern QUOTED_CODE = Pattern.compile("(?m)^.*\\n\\h*\\^$");

    /** The score of the checks. */
    public static Score of(GradeReport report) {
        String summand = "score of the checks: " + report.score();
        if (report.verdict() != Verdict.GRADED) {
            String reason = QUOTED_CODE.matcher(NotGraded.text(report)).replaceAll("");
            return new Score(report.score(), reason, summand, Optional.of("it could not be graded"), false);
        }
        Optional<String> obstacle = report.works()
                ? Optional.empty()
                : Optional.of(Result.obstacle(report).orElse("it does not meet all guarantees"));
        return new Score(report.score(), Result.of(report), summand, obstacle, true);
    }

    /** A score that passes by its points alone. */
    public static Score of(Points points, String result) {
        return new Score(points, result, result, Optional.empty(), true);
    }

    public Score withCause(String cause) {
        return new Score(points, result + "; " + cause, summand, Optional.of(cause), graded);
    }
}
