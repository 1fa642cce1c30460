package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Verdict;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an instructor adds to a report. The score of the checks stays as it is.
 *
 * @param adjustments points that are added or taken off
 * @param comments on mistakes that the report shows, safe to print
 */
public record Feedback(List<Adjustment> adjustments, List<String> comments) {

    /** Nothing is added. */
    public static final Feedback NONE = new Feedback(List.of(), List.of());

    /**
     * A change of the score.
     *
     * @param points negative if they are taken off
     * @param reason for the learner, safe to print
     */
    public record Adjustment(Points points, String reason) {
        @Override
        public String toString() {
            return reason + ": " + (points.tenths() < 0 ? "" : "+") + points;
        }
    }

    /** The score after all adjustments, from 0 to 100. */
    public Points points(Points score) {
        int tenths = adjustments.stream()
                .map(Adjustment::points)
                .reduce(score, Points::plus)
                .tenths();
        return new Points(Math.max(0, Math.min(Points.of(100).tenths(), tenths)));
    }

    /** Whether the adjusted score passes. No points make up for a guarantee or a classic mistake. */
    public boolean passes(GradeReport report) {
        return points(report.score()).compareTo(Points.of(report.lab().passMark())) >= 0
                && (report.verdict() != Verdict.GRADED || report.works());
    }

    /** The final mark and how it comes about, a line each; nothing if it is the score. */
    public List<String> account(GradeReport report) {
        if (adjustments.isEmpty()) {
            return List.of();
        }
        String mark = "final mark: " + points(report.score()) + " of " + report.maxScore()
                + (passes(report) ? ", passed" : ", not passed");
        return Stream.concat(
                        Stream.of(mark, "score of the checks: " + report.score()),
                        adjustments.stream().map(Adjustment::toString))
                .toList();
    }

    /** All that the learner reads, a paragraph each. */
    public List<String> paragraphs(GradeReport report) {
        return Stream.concat(account(report).stream(), comments.stream()).toList();
    }
}
