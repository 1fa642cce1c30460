package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import java.util.Optional;

/**
 * A report, and how long grading took.
 *
 * @param report what became of the submission
 * @param millis how long grading took by the clock, no part of any report
 */
public record TimedReport(GradeReport report, long millis) implements JobResult {

    @Override
    public Optional<String> graderFault() {
        return report.reason().filter(any -> report.verdict() == Verdict.GRADER_ERROR);
    }

    @Override
    public TimedReport withoutSeed() {
        return new TimedReport(new LearnersView(true, false).of(report), millis);
    }
}
