package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.Score;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The option {@code --min-score} of the mutation report: the share of mutants that each lab's checks must kill.
 *
 * @param percent from 0 to 100
 * @param needsWrittenMutants whether a lab falls short if it has no written mutants
 */
public record MinimumScore(BigDecimal percent, Predicate<Lab> needsWrittenMutants) {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    /** @throws UsageError if {@code percent} is not between 0 and 100 */
    public MinimumScore {
        if (percent.signum() < 0 || percent.compareTo(HUNDRED) > 0) {
            throw new UsageError("--min-score is a percentage from 0 to 100: not " + percent);
        }
    }

    /**
     * One sentence for each reason why the lab misses the minimum. A missing or stale PIT score for the reference is
     * such a reason. Variants count only once PIT has run on them, since Maven alone can mutate only references.
     */
    public List<String> shortfalls(InstructorReport report) {
        if (!report.matrix().hasScore()) {
            return List.of(report.lab() + ": no score, because the reference fails a check");
        }
        List<String> found = new ArrayList<>();
        if (!report.matrix().errors().isEmpty()) {
            found.add("a mutant does not compile");
        }
        if (report.score().of() > 0 || needsWrittenMutants.test(report.lab())) {
            compare("written mutants", report.score(), found);
        }
        for (PitOutcome outcome : List.of(report.pit().reference(), report.pit().ofVariants())) {
            String what = "PIT on the " + outcome.name();
            if (outcome.results().isPresent()) {
                compare(
                        what + ", without excluded mutants",
                        outcome.results().get().scoreWithoutExcluded(),
                        found);
            } else if (outcome.stale() || outcome.equals(report.pit().reference())) {
                found.add(what + ": " + outcome.text() + ". Add --with-pit");
            }
        }
        return found.stream().map(reason -> report.lab() + ": " + reason).toList();
    }

    private void compare(String what, Score score, List<String> found) {
        BigDecimal needed = percent.multiply(BigDecimal.valueOf(Math.max(1, score.of())));
        if (HUNDRED.multiply(BigDecimal.valueOf(score.killed())).compareTo(needed) < 0) {
            found.add(what + ": " + score + " is below " + percent + " %");
        }
    }
}
