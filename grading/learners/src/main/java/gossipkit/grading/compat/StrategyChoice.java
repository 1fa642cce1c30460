package gossipkit.grading.compat;

import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What {@code simulate} runs when the user names a {@link Strategy}.
 *
 * @param subject whose members run; it may be of another lab than the one that the user chose
 * @param said the scenario, with the settings of the strategy
 * @param notice names the new way
 */
public record StrategyChoice(Subject subject, List<Said> said, String notice) {

    /**
     * Empty if no strategy is named.
     *
     * @param chosen the subject that the user named, if any
     * @param starter the learner's own class of a lab
     * @param reference the reference of a lab, as far as the kit has it
     */
    public static Optional<StrategyChoice> of(
            List<Said> said,
            Optional<Subject> chosen,
            Function<Lab, Subject> starter,
            Function<Lab, Subject> reference) {
        return Strategy.in(said).map(strategy -> {
            Lab lab = strategy.lab();
            Subject subject = chosen.filter(one -> one.lab().equals(lab))
                    .orElseGet(() -> (strategy == Strategy.SWIM ? starter : reference).apply(lab));
            return new StrategyChoice(subject, strategy.applyTo(said), strategy.notice(subject.argument(), said));
        });
    }
}
