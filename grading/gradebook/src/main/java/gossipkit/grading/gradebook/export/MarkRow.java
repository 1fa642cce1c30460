package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A line of {@link MarkExport#MARKS} as the cohort report shows it: a learner, or a submission that fits nobody. All
 * text in it is safe to print.
 *
 * @param name as on the roster, or else the submission's
 * @param ids what else the learner is known by: numbers, logins, e-mail addresses and the team
 * @param submissions the one that counts; several if that is not clear
 * @param isTooLate whether the work is refused as late. Such commits have no late days, since none of them counts
 * @param reason how the mark was calculated or why it is missing, and the learner's notices
 * @param decision present if a line in {@code --adjust} would settle a notice
 */
public record MarkRow(
        String name,
        List<String> ids,
        List<String> submissions,
        Result result,
        Optional<Given> mark,
        BigDecimal lateDays,
        boolean isTooLate,
        String reason,
        Optional<AdjustLine> decision) {

    public enum Result {
        PASSED,
        NOT_PASSED,
        NO_MARK,
        /** The row is a submission's, and no learner's. */
        UNMATCHED
    }

    /**
     * A final mark.
     *
     * @param points out of 100
     * @param text the same mark on the upload's scale
     * @param written false if the roster keeps something else
     */
    public record Given(Points points, String text, boolean written) {}

    public boolean isLate() {
        return isTooLate || lateDays.signum() > 0;
    }

    /** A copy with only the figures. Masking the reason could miss a name in a branch, group or file. */
    MarkRow anonymous(Map<String, String> pseudonyms) {
        List<String> shown = pseudonymsOf(submissions, pseudonyms);
        return new MarkRow(
                shown.isEmpty() ? "a learner" : String.join(", ", shown),
                List.of(),
                shown,
                result,
                mark,
                lateDays,
                isTooLate,
                "",
                decision.map(_ -> AdjustLine.HIDDEN));
    }

    static List<String> pseudonymsOf(List<String> submissions, Map<String, String> pseudonyms) {
        return submissions.stream()
                .filter(pseudonyms::containsKey)
                .map(pseudonyms::get)
                .sorted()
                .toList();
    }
}
