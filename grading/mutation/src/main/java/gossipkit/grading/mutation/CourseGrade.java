package gossipkit.grading.mutation;

import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.text.ReportMark;
import java.util.Optional;

/**
 * What a learner who hands in a mutant gets in a course, with the first seed.
 *
 * @param reason why that learner does not pass; empty for a pass
 * @param finalMark for work that is on time, and has full points in the mark's other parts
 */
public record CourseGrade(Points points, Optional<String> reason, Points finalMark) {

    /** The mark's other parts can make it a pass although the code has too few points. */
    public static CourseGrade of(GradeReport report) {
        Mark mark = MarkingScheme.markWithFullParts(report.lab(), ReportMark.scoreOf(report));
        return new CourseGrade(
                report.score(), mark.passed() ? Optional.empty() : MutantVerdict.reason(report), mark.points());
    }
}
