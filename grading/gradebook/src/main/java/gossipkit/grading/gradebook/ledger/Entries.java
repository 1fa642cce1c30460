package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.report.marking.Correction;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.MarkTerms;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the instructor has typed about one learner, in {@code --adjust} and {@code --late}.
 *
 * @param parts the points of the parts that the instructor marks, by part
 * @param lateReason why the days or the extension are given; may be empty
 * @param commit a hash, tag or branch
 * @param submission the name of the submission that counts
 * @param unused the notices for entries that cannot have an effect
 */
public record Entries(
        List<Correction> corrections,
        Map<String, Correction> parts,
        Optional<Correction> mark,
        Optional<Days> days,
        Optional<Deadline> extension,
        String lateReason,
        Optional<String> commit,
        Optional<String> submission,
        List<Notice> unused) {

    public static final Entries NONE = new Entries(
            List.of(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "",
            Optional.empty(),
            Optional.empty(),
            List.of());

    /** @param isAdjusted false for the table of {@code --late}, which may list everybody, so that a 0 means little */
    public record Days(BigDecimal count, boolean isAdjusted) {

        public boolean isDeliberate() {
            return isAdjusted || count.signum() > 0;
        }
    }

    /** The terms for work with those late days. The typed days and their reason may be for other work. */
    public MarkTerms termsFor(BigDecimal lateDays, Optional<LocalDateTime> handInTime) {
        Optional<Days> typed = days.filter(given -> given.count.compareTo(lateDays) == 0);
        Lateness lateness = new Lateness(
                lateDays,
                typed.isPresent() ? Optional.empty() : handInTime,
                extension,
                typed.equals(days) || extension.isPresent() ? lateReason : "",
                typed.filter(Days::isAdjusted).isPresent());
        return new MarkTerms(corrections, parts, mark, lateness);
    }

    /** The terms if nothing but these entries tells the late days. */
    public MarkTerms terms() {
        return termsFor(days.map(Days::count).orElse(BigDecimal.ZERO), Optional.empty());
    }
}
