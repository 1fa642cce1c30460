package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;

/**
 * The result of running a learner's own tests in a batch. It has no points, since a mutant's worth may change.
 *
 * @param reason why the tests were not graded
 */
public record TestsGrade(Verdict verdict, Optional<String> reason, Isolation isolation, TestResults results)
        implements JobResult {

    public static TestsGrade of(Ungradable why, Isolation isolation) {
        return new TestsGrade(why.verdict(), Optional.of(why.reason()), isolation, TestResults.NONE);
    }

    @Override
    public Optional<String> graderFault() {
        return reason.filter(any -> verdict == Verdict.GRADER_ERROR);
    }

    /** Nothing to remove: learners' tests run with a seed derived from the hidden one. */
    @Override
    public TestsGrade withoutSeed() {
        return this;
    }
}
