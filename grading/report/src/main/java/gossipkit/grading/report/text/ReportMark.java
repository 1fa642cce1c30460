package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.util.Optional;
import java.util.regex.Pattern;

/** The mark that {@link MarkingScheme} gives the score of one report, before other parts, lateness and adjustments. */
public final class ReportMark {

    /** A line of code and javac's caret below it, which make no sense once lines are joined. */
    private static final Pattern QUOTED_CODE = Pattern.compile("(?m)^.*\\n\\h*\\^$");

    private ReportMark() {}

    /** The score of the checks. */
    public static Score scoreOf(GradeReport report) {
        boolean graded = report.verdict() == Verdict.GRADED;
        String result = graded
                ? Result.of(report)
                : QUOTED_CODE.matcher(NotGraded.text(report)).replaceAll("");
        Optional<String> obstacle = graded ? obstacleOf(report) : Optional.of("it could not be graded");
        String summand = "score of the checks: " + report.score();
        boolean compiles = report.verdict() != Verdict.NOT_COMPILED && report.verdict() != Verdict.NOT_FOUND;
        return new Score(
                report.score(),
                report.maxScore(),
                result,
                summand,
                obstacle,
                graded,
                compiles,
                report.isUntouchedStarter());
    }

    private static Optional<String> obstacleOf(GradeReport report) {
        return report.works()
                ? Optional.empty()
                : Optional.of(Result.obstacle(report).orElse("it does not meet all guarantees"));
    }

    /** Empty if the report has no score. A grade of single tasks is no mark, so it keeps its score. */
    public static Optional<Points> points(GradeReport report) {
        Points points = report.isOfWholeLab()
                ? MarkingScheme.markOf(report.lab(), scoreOf(report)).points()
                : report.score();
        return Optional.of(points).filter(any -> report.verdict().hasScore());
    }

    /** The line that stands beside the score; empty if the mark is the score. */
    public static Optional<String> line(GradeReport report) {
        return report.isOfWholeLab() ? line(report.lab(), scoreOf(report)) : Optional.empty();
    }

    /** The line that stands beside a score of that lab; empty if the mark is the score. */
    public static Optional<String> line(Lab lab, Score score) {
        Mark mark = MarkingScheme.markOf(lab, score);
        if (mark.points().equals(score.points())) {
            return Optional.empty();
        }
        return Optional.of("mark of the " + (lab.isTestsOnly() ? "tests" : "code") + ": " + mark.points() + " of "
                + score.maxPoints() + ", " + whyLower(mark));
    }

    /** The end of the {@link #line(GradeReport) line}, for a report that has one. */
    public static String whyLower(GradeReport report) {
        return whyLower(MarkingScheme.markOf(report.lab(), scoreOf(report)));
    }

    private static String whyLower(Mark mark) {
        return mark.rule() == Mark.Rule.STARTER ? "for the untouched starter" : "the limit without a pass";
    }
}
