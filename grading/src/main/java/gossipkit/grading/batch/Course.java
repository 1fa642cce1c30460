package gossipkit.grading.batch;

import gossipkit.grading.gradebook.Comments;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.subject.SubjectSources;
import gossipkit.grading.subject.Submission;
import java.util.List;
import java.util.function.Function;

/**
 * What an instructor knows of a class, beside its submissions.
 *
 * @param gradebook opens it for these submissions
 * @param comments on shared mistakes
 * @param known sources that submissions may have been copied from, named as the class report is to name them
 */
public record Course(Function<List<Submission>, Gradebook> gradebook, Comments comments, List<SubjectSources> known) {}
