package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /**
     * Whether each item would have fared the same without the others. That is not so if one has used up the time of all,
     * has reached forbidden code, or may have failed the check of determinism, which judges the calls of all.
     */
    boolean hasIndependentItems() {
        List<String> determinism = report.lab().parts().stream()
                .flatMap(part -> part.determinism().stream())
                .map(Part.Determinism::check)
                .toList();
        return report.verdict() == Verdict.NOT_COMPILED
                || report.verdict() == Verdict.GRADED
                        && report.bonusProblem().isEmpty()
                        && Stream.concat(report.allFailures().stream(), report.unmetGuarantees().stream())
                                .allMatch(check ->
                                        check.isUnwritten() || check.isViolated() && !determinism.contains(check.id()));
    }

    @Override
    public TimedReport withoutSeed() {
        return new TimedReport(new LearnersView(true, false).of(report), millis);
    }
}
