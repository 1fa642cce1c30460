package gossipkit.grading.core.result;

import gossipkit.grading.core.diagram.CallOutput;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.tests.Minimiser;
import gossipkit.tests.Run;
import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;

/**
 * What came of one check on one subject.
 *
 * @param check which check
 * @param outcome what came of it
 * @param failure why, unless it passed
 * @param token names the smallest failing run, if there is one
 * @param run what happened in it
 * @param prints what the subject printed in it, call by call
 * @param calls the calls of the subject in it
 * @param sample the arguments of the failing run
 */
public record CheckResult(
        CheckInfo check,
        Outcome outcome,
        Optional<Failure> failure,
        Optional<Token> token,
        Optional<Run> run,
        List<CallOutput> prints,
        List<RecordedCall> calls,
        List<Object> sample) {

    /** The check has that outcome, and there is nothing more to say. */
    public static CheckResult of(CheckInfo check, Outcome outcome) {
        return of(check, outcome, Optional.empty());
    }

    /** The check held. */
    public static CheckResult passed(CheckInfo check) {
        return of(check, Outcome.PASSED);
    }

    /** The check did not pass, and there is no run to show. */
    public static CheckResult of(CheckInfo check, Outcome outcome, Failure failure) {
        return of(check, outcome, Optional.of(failure));
    }

    private static CheckResult of(CheckInfo check, Outcome outcome, Optional<Failure> failure) {
        return new CheckResult(
                check, outcome, failure, Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
    }

    /** This, with the name of its failing run. */
    public CheckResult withToken(Token name) {
        return new CheckResult(check, outcome, failure, Optional.of(name), run, prints, calls, sample);
    }

    /** This, with its failure first found after so many calls. */
    public CheckResult after(int count) {
        return new CheckResult(
                check, outcome, failure.map(found -> found.after(count)), token, run, prints, calls, sample);
    }

    /** This, with another account of the same run. */
    public CheckResult withRun(Run told) {
        return new CheckResult(check, outcome, failure, token, Optional.of(told), prints, calls, sample);
    }

    /** This, with another record of the same calls. */
    public CheckResult withCalls(List<RecordedCall> recorded) {
        return new CheckResult(check, outcome, failure, token, run, prints, recorded, sample);
    }

    /** This, found with those arguments. */
    public CheckResult withSample(List<Object> arguments) {
        return new CheckResult(check, outcome, failure, token, run, prints, calls, arguments);
    }

    /** This, in a run that needs those unusual values. */
    public CheckResult needing(List<String> values) {
        return new CheckResult(
                check, outcome, failure.map(found -> found.needing(values)), token, run, prints, calls, sample);
    }

    /** Whether the failing run is a generated history, and not a scene that was written for one purpose. */
    public boolean playsHistory() {
        return sample.stream().anyMatch(Minimiser::isHistory);
    }

    /** Whether it earns points. */
    public boolean passed() {
        return outcome == Outcome.PASSED;
    }

    /** The events of the run. If it was aborted in a call, a note says so: otherwise that call would seem to do nothing. */
    public Optional<Story> story() {
        boolean aborted = outcome == Outcome.CRASHED || outcome == Outcome.TIMED_OUT;
        return run.map(Run::story).map(story -> aborted ? story.aborted() : story);
    }
}
