package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Repeats runs of checks on subjects in this process, without generating them again. */
record SamplePlayer(long seed, KillSwitch killSwitch) {

    /**
     * The next runs are about that subject. A history that several checks judge is then played once.
     *
     * @param recorder null if nobody wants to know of the calls
     */
    void bind(LoadedSubject subject, RunRecorder recorder) {
        subject.budget().renew();
        Binding.bind(subject, seed, recorder);
    }

    /** Why the run does not pass; empty if it does. */
    Optional<Diagnosis> play(LoadedSubject subject, Sample sample, RunRecorder recorder) {
        try {
            return sample.check().isPlain()
                    ? new PlainRun(sample.check(), 0, recorder).on(subject, seed, killSwitch)
                    : killSwitch.call(() -> Replay.invoke(sample.check(), sample.arguments()));
        } catch (TimedOut e) {
            subject.abandonRun();
            return Optional.of(new Diagnosis(Outcome.TIMED_OUT, Failure.of(e.getMessage()), "hung", Optional.empty()));
        }
    }

    /** The arguments of the shortest run whose end that test accepts. */
    List<Object> minimised(LoadedSubject subject, Sample sample, Predicate<Optional<Diagnosis>> isWanted) {
        return new Minimisation(subject, killSwitch, sample.check(), sample.arguments())
                .shortest(isWanted)
                .arguments();
    }
}
