package gossipkit.grading.mutation;

import gossipkit.grading.core.result.Points;
import java.util.Optional;

/**
 * What a learner who hands in a mutant gets in a course, with the first seed.
 *
 * @param reason why that learner does not pass; empty for a pass
 * @param finalMark for work that is on time, and has full points in the mark's other parts
 */
public record CourseGrade(Points points, Optional<String> reason, Points finalMark) {}
