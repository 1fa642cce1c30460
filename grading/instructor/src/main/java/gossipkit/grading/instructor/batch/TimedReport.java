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
 * @param reuse present if the results of the visible checks stay true with other hidden checks
 */
public record TimedReport(GradeReport report, long millis, Optional<Reuse> reuse) implements JobResult {

    /**
     * @param visibleSuite the hash of the suite without the course's hidden checks
     * @param shareUsed how much of its limits the submission used when the visible checks ran
     */
    public record Reuse(String visibleSuite, double shareUsed) {}

    /** A report that is of no use with other checks. */
    public TimedReport(GradeReport report, long millis) {
        this(report, millis, Optional.empty());
    }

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
