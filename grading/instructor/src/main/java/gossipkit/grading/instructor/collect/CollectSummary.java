package gossipkit.grading.instructor.collect;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a run has done.
 *
 * @param failures a message for each repository that was not fetched, also for the handout's
 * @param skipped a message for each learner or team whose repository has no URL
 */
public record CollectSummary(int added, int changed, int unchanged, List<String> failures, List<String> skipped) {

    static CollectSummary of(List<Outcome> outcomes, List<String> skipped) {
        return new CollectSummary(
                count(outcomes, Outcome.Fetched.NEW),
                count(outcomes, Outcome.Fetched.CHANGED),
                count(outcomes, Outcome.Fetched.UNCHANGED),
                outcomes.stream()
                        .flatMap(outcome ->
                                outcome instanceof Outcome.Failed(String message) ? Stream.of(message) : Stream.empty())
                        .toList(),
                skipped);
    }

    private static int count(List<Outcome> outcomes, Outcome kind) {
        return (int) outcomes.stream().filter(kind::equals).count();
    }

    public boolean isComplete() {
        return failures.isEmpty() && skipped.isEmpty();
    }

    public boolean hasFetchedAny() {
        return added + changed + unchanged > 0;
    }

    public String text() {
        return added + " new, " + changed + " changed, " + unchanged + " unchanged, " + failures.size() + " failed"
                + (skipped.isEmpty() ? "" : ", " + skipped.size() + " skipped");
    }
}
