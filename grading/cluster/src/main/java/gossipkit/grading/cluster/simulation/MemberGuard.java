package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Diagnosis;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.TimedOut;
import gossipkit.grading.core.result.Failure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs what calls a subject's members, and tells their failures from everything else. */
public final class MemberGuard {

    private final KillSwitch killSwitch;

    /** @param limit what one step may take */
    public MemberGuard(Duration limit) {
        killSwitch = new KillSwitch(limit);
    }

    /**
     * Runs a step, on another thread.
     *
     * @return why a member failed it, if one did; then no further step may be run
     * @throws UsageError if the step throws it
     * @throws GraderFault if the step breaks down through no fault of the members
     */
    public Optional<Failure> run(Runnable step) {
        try {
            return killSwitch.call(() -> end(step)).get();
        } catch (TimedOut e) {
            return Optional.of(Failure.of(e.getMessage()));
        }
    }

    /**
     * What is thrown on the other thread would be taken for a fault of the grader: a misuse is thrown again on this
     * one.
     */
    private static Supplier<Optional<Failure>> end(Runnable step) {
        try {
            step.run();
            return Optional::empty;
        } catch (UsageError misuse) {
            return () -> {
                throw misuse;
            };
        } catch (Throwable thrown) {
            // Its message may be the subject's own, so it is asked for here, where the kill switch guards.
            Failure failure = failure(Diagnosis.of(thrown));
            return () -> Optional.of(failure);
        }
    }

    private static Failure failure(Diagnosis diagnosis) {
        diagnosis.fault().ifPresent(fault -> {
            throw new GraderFault("the simulation crashed: " + fault, fault);
        });
        return diagnosis.failure();
    }
}
