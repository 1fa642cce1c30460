package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;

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
        subject.prepareFor(check.hidden());
        subject.budget().cutShort(true);
        try {
            return check.isPlain()
                    ? new PlainRun(check, 0, recorder).on(subject, seed, killSwitch)
                    : killSwitch.call(() -> Replay.invoke(check, arguments));
        } catch (TimedOut e) {
            subject.abandonRun();
            return Optional.of(Diagnosis.hung(e));
        }
    }
}
