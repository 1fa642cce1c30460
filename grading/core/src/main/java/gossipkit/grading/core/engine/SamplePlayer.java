package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Repeats runs of checks on a subject, without generating them again. */
public record SamplePlayer(LoadedSubject subject, long seed, KillSwitch killSwitch) {

    /**
     * The next runs are about the subject. A history that several checks judge is then played once.
     *
     * @param recorder null if nobody wants to know of the calls
     */
    public Binding bind(RunRecorder recorder) {
        subject.budget().renew();
        return Binding.bind(subject, seed, recorder);
    }

    /** Why the run does not pass; empty if it does. A run that hangs counts as a loss. */
    public Optional<Diagnosis> play(CheckInfo check, List<Object> arguments, RunRecorder recorder) {
        return play(check, arguments, recorder, () -> false);
    }

    /** Plays that run, unless a cheaper test, which may call the subject too, shows that it passes. */
    public Optional<Diagnosis> playUnless(BooleanSupplier isKnownToPass, Sample sample) {
        return play(sample.check(), sample.arguments(), null, isKnownToPass);
    }

    private Optional<Diagnosis> play(
            CheckInfo check, List<Object> arguments, RunRecorder recorder, BooleanSupplier isKnownToPass) {
        subject.prepareFor(check.hidden());
        subject.budget().cutShort(true);
        try {
            return check.isPlain()
                    ? new PlainRun(check, 0, recorder).on(subject, seed, killSwitch)
                    : killSwitch.call(
                            () -> isKnownToPass.getAsBoolean() ? Optional.empty() : Replay.invoke(check, arguments));
        } catch (TimedOut e) {
            subject.abandonRun();
            return Optional.of(Diagnosis.hung(e));
        }
    }
}
