package gossipkit.grading.report.marking;

import gossipkit.grading.core.lab.Deadline;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.Optional;

/**
 * The late days that a mark pays for, and what the learner reads about them.
 *
 * @param handInTime present only if the days are counted from this time
 * @param reason why the instructor has set the days or the extension; may be empty
 * @param isAdjusted whether the instructor has set the days for this one learner, so that even 0 is worth a line
 */
public record Lateness(
        BigDecimal days,
        Optional<LocalDateTime> handInTime,
        Optional<Deadline> extension,
        String reason,
        boolean isAdjusted) {

    public static final Lateness NONE = of(BigDecimal.ZERO);

    public static Lateness of(BigDecimal days) {
        return new Lateness(days, Optional.empty(), Optional.empty(), "", false);
    }

    public boolean isLate() {
        return days.signum() > 0;
    }
}
