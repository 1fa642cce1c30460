package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.Score;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The option {@code --max-drop}: by how many percentage points a score may be below its last value in a folder. */
public final class MaximumDrop {

    private final BigDecimal points;
    private final List<String> drops = new ArrayList<>();
    private final List<String> notCompared = new ArrayList<>();

    public MaximumDrop(BigDecimal points) {
        if (points.signum() < 0 || points.compareTo(BigDecimal.valueOf(100)) > 0) {
            throw new UsageError("--max-drop is a number of percentage points from 0 to 100: not " + points);
        }
        this.points = points;
    }

    /** Compares each score of that report with the last one that the folder has. */
    public void compare(InstructorReport report, InstructorFolder folder) {
        History history = folder.history(report.lab());
        String lab = report.lab() + ": ";
        if (history.last().isEmpty()) {
            notCompared.add(lab + "there is no earlier report to compare with");
        } else if (!report.matrix().hasScore()) {
            drops.add(lab + "no score, because " + MutationPhrases.FAILING_REFERENCE);
        } else {
            Snapshot now = Snapshot.of(report);
            Optional<Score> written =
                    history.latest(earlier -> earlier.written().orElse(null));
            compare(lab + "written mutants", written, report.score(), "");
            compare(
                    lab + "PIT on the reference",
                    history.latest(Snapshot::pit),
                    now.pit(),
                    absence(report.pit().reference()));
            if (report.pit().variants().isEmpty()) {
                // Only the very last report counts, so that a lab can give up its variants.
                compare(lab + "PIT on the variants", history.last().map(Snapshot::variants), null, "no variants");
            } else {
                String absence = absence(report.pit().ofVariants());
                compare(lab + "PIT on the variants", history.latest(Snapshot::variants), now.variants(), absence);
            }
        }
    }

    private static String absence(PitOutcome outcome) {
        return outcome.text() + ". Add --with-pit";
    }

    /** A score that is gone has dropped. It is null then, and {@code absence} says why, or it has no mutants. */
    private void compare(String what, Optional<Score> earlier, Score now, String absence) {
        boolean isThere = now != null && now.of() > 0;
        if (earlier.filter(score -> score.of() > 0).isEmpty()) {
            if (isThere) {
                notCompared.add(what + ": there is no earlier score to compare with");
            }
        } else if (!isThere || hasDropped(earlier.get(), now)) {
            drops.add(what + ": " + earlier.get() + " before, now " + (now == null ? absence : now));
        }
    }

    /** Compares the fractions themselves, since their percentages are rounded. */
    private boolean hasDropped(Score before, Score now) {
        long difference = (long) before.killed() * now.of() - (long) now.killed() * before.of();
        BigDecimal allowed = points.multiply(BigDecimal.valueOf((long) before.of() * now.of()));
        return BigDecimal.valueOf(100 * difference).compareTo(allowed) > 0;
    }

    public boolean isExceeded() {
        return !drops.isEmpty();
    }

    /** The result of all comparisons, for the screen. */
    public List<String> lines() {
        List<String> lines =
                new ArrayList<>(List.of("--max-drop is " + (isExceeded() ? "exceeded:" : "not exceeded.")));
        drops.forEach(drop -> lines.add("  " + drop));
        notCompared.forEach(note -> lines.add("  " + note));
        if (isExceeded()) {
            lines.add("This report does not enter the history. To accept a lower score, run it without --max-drop.");
        }
        return lines;
    }
}
