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
 * The option {@code --min-score}: the percentage of mutants, from 0 to 100, that each lab's checks must kill.
 * {@code needsWrittenMutants} says whether a lab falls short if it has no written mutants.
 */
public record MinimumScore(BigDecimal percent, Predicate<Lab> needsWrittenMutants) {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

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
            return List.of(report.lab() + ": no score, because " + MutationPhrases.FAILING_REFERENCE);
        }
        List<String> reasons = new ArrayList<>();
        if (!report.matrix().errors().isEmpty()) {
            reasons.add("a mutant does not compile");
        }
        if (report.score().of() > 0 || needsWrittenMutants.test(report.lab())) {
            addIfBelowMinimum("written mutants", report.score(), reasons);
        }
        for (PitOutcome outcome : List.of(report.pit().reference(), report.pit().ofVariants())) {
            String what = "PIT on the " + outcome.name();
            if (outcome.results().isPresent()) {
                addIfBelowMinimum(
                        what + ", without excluded mutants",
                        outcome.results().get().scoreWithoutExcluded(),
                        reasons);
            } else if (outcome.stale() || outcome.equals(report.pit().reference())) {
                reasons.add(what + ": " + outcome.text() + ". Add --with-pit");
            }
        }
        return reasons.stream().map(reason -> report.lab() + ": " + reason).toList();
    }

    private void addIfBelowMinimum(String what, Score score, List<String> reasons) {
        BigDecimal needed = percent.multiply(BigDecimal.valueOf(Math.max(1, score.of())));
        if (HUNDRED.multiply(BigDecimal.valueOf(score.killed())).compareTo(needed) < 0) {
            reasons.add(what + ": " + score + " is below " + percent + " %");
        }
    }
}
