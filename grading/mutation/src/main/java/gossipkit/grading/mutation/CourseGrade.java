package gossipkit.grading.mutation;

import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import java.util.Optional;

/**
 * What a learner who hands in a mutant gets in a course, with the first seed.
 *
 * @param reason why that learner does not pass; empty for a pass
 * @param finalMark for work that is on time, and has full points in the mark's other parts
 */
public record CourseGrade(Points points, Optional<String> reason, Points finalMark) {

    /** @param passed whether the final mark is a pass, which its other parts can make it although the code's is not */
    public static CourseGrade of(GradeReport report, Points finalMark, boolean passed) {
        return new CourseGrade(report.score(), passed ? Optional.empty() : MutantVerdict.reason(report), finalMark);
    }
}
