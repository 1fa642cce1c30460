package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.instructor.cohort.Comments;
import java.util.List;

/**
 * The submissions of a class, and what its instructor knows beside them.
 *
 * @param gradebook for these submissions, still without marks
 * @param comments on shared mistakes
 * @param known sources that submissions may have been copied from, named as the class report is to name them
 */
public record Course(Submissions submissions, Gradebook gradebook, Comments comments, List<SubjectSources> known) {}
