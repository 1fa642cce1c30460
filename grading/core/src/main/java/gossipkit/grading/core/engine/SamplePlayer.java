package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Repeats runs of checks on a subject from their stored arguments, without generating them again. */
public record SamplePlayer(LoadedSubject subject, long seed, KillSwitch killSwitch) {

    /** Renews the subject's budget, and binds the checks to the subject. {@code recorder} may be null. */
    public Binding bind(RunRecorder recorder) {
        subject.budget().renew();
        return Binding.bind(subject, seed, recorder);
    }

    /** Returns why the run fails; empty if it passes. A run that hangs is abandoned, and reported as a failure. */
    public Optional<Diagnosis> play(CheckInfo check, List<Object> arguments, RunRecorder recorder) {
        return play(check, arguments, recorder, () -> false);
    }

    /** Plays the run unless {@code isKnownToPass}. That supplier may call the subject, so it is timed too. */
    public Optional<Diagnosis> playUnless(BooleanSupplier isKnownToPass, Sample sample) {
        return play(sample.check(), sample.arguments(), null, isKnownToPass);
    }

    private Optional<Diagnosis> play(
            CheckInfo check, List<Object> arguments, RunRecorder recorder, BooleanSupplier isKnownToPass) {
        subject.prepareFor(check.hidden());
        // Stops calls early in loops that are known to be endless.
        subject.budget().cutShort(true);
        try {
            return check.isPlain()
                    ? new OrdinaryTestRun(check, 0, recorder).on(subject, seed, killSwitch)
                    : killSwitch.call(
                            () -> isKnownToPass.getAsBoolean() ? Optional.empty() : Replay.invoke(check, arguments));
        } catch (TimedOut e) {
            subject.abandonRun();
            return Optional.of(Diagnosis.hung(e));
        }
    }
}
