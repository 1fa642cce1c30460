package gossipkit.grading.report.platform;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.Feedback;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The mark that an autograder platform gives one upload. It uses the same {@link MarkingScheme} as a batch.
 *
 * @param points out of 100
 * @param account the calculation for the learner's report; empty if nothing but the code's score counts
 */
public record UploadMark(Points points, Feedback account) {

    /** Parts that the platform cannot grade earn nothing. Work that is too late for a mark gets 0 points. */
    public static UploadMark of(int passMark, MarkCoverage coverage, Map<Work, Score> scores, long lateDays) {
        CourseTerms course = coverage.terms();
        Map<String, Integer> parts = new LinkedHashMap<>(course.parts());
        coverage.missingParts().forEach(parts::remove);
        boolean coversAllParts = coverage.missingParts().isEmpty();
        if (!coversAllParts && parts.isEmpty()) {
            return new UploadMark(Points.ZERO, new Feedback(coverage.omissions()));
        }
        Work work = scores.containsKey(Work.CODE) ? Work.CODE : Work.TESTS;
        MarkingScheme scheme = new MarkingScheme(
                work,
                passMark,
                parts,
                course.late().orElse(LatePolicy.DEFAULT),
                MarkingScheme.limitOf(passMark, course));
        MarkTerms terms = MarkTerms.of(Lateness.of(BigDecimal.valueOf(lateDays)));
        Optional<String> refusal = scheme.whyNoMark(terms);
        if (refusal.isPresent()) {
            return new UploadMark(Points.ZERO, new Feedback(List.of("no mark: " + refusal.get())));
        }
        Mark mark = scheme.mark(scores::get, terms);
        if (!mark.adjusted()) {
            // The report itself shows a limited mark beside its score.
            return new UploadMark(mark.points(), new Feedback(coverage.omissions()));
        }
        // The account's first line says "final mark", so it is dropped if the platform omits anything.
        boolean isFinal = coverage.omissions().isEmpty();
        List<String> accountLines =
                mark.account().stream().skip(isFinal ? 0 : 1).toList();
        Optional<Points> finalMark = Optional.of(mark.points()).filter(any -> isFinal);
        return new UploadMark(mark.points(), new Feedback(coverage.omissions(), finalMark).and(accountLines));
    }
}
