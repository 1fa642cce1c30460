package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;

/**
 * A report, and how long grading took.
 *
 * @param report what became of the submission
 * @param millis how long grading took by the clock, no part of any report
 */
public record TimedReport(GradeReport report, long millis) {

    /** The same with nothing in it that leads to a hidden seed. */
    public TimedReport withoutSeed() {
        return new TimedReport(new LearnersView(true, false).of(report), millis);
    }
}
