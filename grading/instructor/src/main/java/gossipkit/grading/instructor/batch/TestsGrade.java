package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;

/**
 * What came of a learner's own tests. Points are no part of it: what a mutant is worth may change.
 *
 * @param reason why they were not graded
 * @param isolation where they ran
 */
public record TestsGrade(Verdict verdict, Optional<String> reason, Isolation isolation, TestResults results)
        implements JobResult {

    /** The grade of tests that could not be graded. */
    public static TestsGrade of(Ungradable why, Isolation isolation) {
        return new TestsGrade(why.verdict(), Optional.of(why.reason()), isolation, TestResults.NONE);
    }

    @Override
    public Optional<String> graderFault() {
        return reason.filter(any -> verdict == Verdict.GRADER_ERROR);
    }

    /** Tests never get a hidden seed itself. */
    @Override
    public TestsGrade withoutSeed() {
        return this;
    }
}
