package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.search.GradedCodeHasher;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.Comparator;

/**
 * Some code that was handed in at some time.
 *
 * @param code a hash that ignores comments and layout; {@link GradedCodeHasher#NONE} if the code is not known
 * @param time by the clock of the deadline's time zone
 */
public record HandIn(String code, LocalDateTime time, Evidence evidence) {

    /** How the kit knows the time. */
    public enum Evidence {
        /** The name of a file in a platform's download. */
        DOWNLOAD,
        /** Moodle's worksheet, in this batch or an earlier one. */
        WORKSHEET,
        /** A commit's date, which its author sets. */
        COMMIT_DATE,
        /** A look of {@code collect}, which contradicts the commit's date. */
        LOOK
    }

    public boolean hasCodeOf(HandIn other) {
        return code.equals(other.code) && !code.equals(GradedCodeHasher.NONE);
    }

    /** {@link Rule#SAME_CODE}: the earliest hand-in of this code, which is this one if none of the others is earlier. */
    public HandIn firstAmong(Collection<HandIn> others) {
        return others.stream()
                .filter(other -> hasCodeOf(other) && other.time.isBefore(time))
                .min(Comparator.comparing(HandIn::time))
                .orElse(this);
    }
}
