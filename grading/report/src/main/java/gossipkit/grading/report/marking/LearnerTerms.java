package gossipkit.grading.report.marking;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One learner's corrections, late days and extension. The instructor's tables fill them in before grading starts. */
public final class LearnerTerms {

    /** Points, with the reason that the learner reads. */
    public record Correction(Points points, String reason) {
        @Override
        public String toString() {
            return reason + ": " + (points.tenths() < 0 ? "" : "+") + points;
        }
    }

    public final List<Correction> corrections = new ArrayList<>();

    /** The points of the parts that the instructor marks, by part. */
    public final Map<String, Correction> parts = new HashMap<>();

    /** A final mark that the instructor has set. It overrides everything else. */
    public Optional<Correction> mark = Optional.empty();

    /** The days late; empty if neither the instructor nor a hand-in time gives them. */
    public Optional<BigDecimal> lateDays = Optional.empty();

    /** Whether the late days come from one of the instructor's tables, and so overrule the due time. */
    public boolean hasTypedDays;

    /** Whether the late days come from --adjust. The --late table may list everybody, so a 0 there means little. */
    public boolean hasAdjustedDays;

    /** The instructor's entries that have no effect, as a map from the explanation to the remedy. */
    public final Map<String, String> unused = new LinkedHashMap<>();

    /** Present only if the late days are counted from this time. */
    public Optional<LocalDateTime> handInTime = Optional.empty();

    public Optional<Deadline> extension = Optional.empty();

    /** Why the instructor has set the late days or the extension; may be empty. */
    public String lateReason = "";

    public boolean isLate() {
        return lateDays.filter(days -> days.signum() > 0).isPresent();
    }

    /** Sets the late days of the commit that counts. The instructor's days and their reason may be for a later one. */
    public void countAs(BigDecimal days, LocalDateTime time) {
        if (hasTypedDays && days.compareTo(lateDays.orElseThrow()) != 0) {
            hasTypedDays = false;
            hasAdjustedDays = false;
            lateReason = "";
        }
        lateDays = Optional.of(days);
        handInTime = Optional.of(time).filter(any -> !hasTypedDays);
    }

    /** The terms for one version of the submission, without a mark that the instructor has set. */
    public LearnerTerms withLateDays(BigDecimal days) {
        LearnerTerms other = new LearnerTerms();
        other.corrections.addAll(corrections);
        other.parts.putAll(parts);
        other.lateDays = Optional.of(days);
        return other;
    }
}
