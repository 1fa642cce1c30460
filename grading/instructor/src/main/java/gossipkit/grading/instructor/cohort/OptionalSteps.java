package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.ledger.Notice;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs the steps of a batch that no mark depends on. A failure becomes a notice, and the batch goes on. */
public record OptionalSteps(Gradebook gradebook) {

    /** @param what completes the notice "the kit could not ...", so it starts with a verb */
    public <T> Optional<T> attempt(String what, Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (StoppedException interrupted) {
            throw interrupted;
        } catch (RuntimeException failure) {
            String reason =
                    Harmless.line(Objects.toString(failure.getMessage(), failure.toString()), Harmless.CHARS_MAX);
            gradebook.addCohortNotice(new Notice(
                    Notice.Kind.INCOMPLETE_REPORT,
                    "no mark is affected, but the kit could not " + what + ": " + reason));
            return Optional.empty();
        }
    }
}
