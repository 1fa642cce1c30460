package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Todo;
import gossipkit.grading.core.sandbox.CheckSandbox;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.ThrownCopy;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.CheckRunner;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the checks of an imported lab, in the subject's sandbox or else in this process. */
public final class ImportedRun {
    /** The kill switches for labs with a higher limit. Each has a thread, so they are kept. */
    private static final Map<Duration, KillSwitch> SLOWER = new HashMap<>();

    private ImportedRun() {}

    /** Runs one check, and returns why it did not pass. */
    static Optional<Diagnosis> run(
            CheckInfo check, LoadedSubject loaded, long seed, int shrinkTries, KillSwitch killSwitch) throws TimedOut {
        LinkedSubject subject = (LinkedSubject) loaded.instances();
        Optional<CheckAnswer> notCompiled = subject.notCompiled(check);
        if (notCompiled.isPresent()) {
            return diagnosis(notCompiled.get().ending());
        }
        int factor = subject.classes().limitFactor();
        CheckRequest request = request(check, subject, seed, shrinkTries, CallLimits.times(factor));
        CheckAnswer answer;
        try {
            subject.observations().requireAllowed();
            loaded.budget().require();
            answer = subject.sandbox().isPresent()
                    ? subject.sandbox().get().run(subject.tests(check.hidden()), subject.classes(), request)
                    : runHere(check, subject, request, killSwitch);
        } catch (HostGone | EndlessCall | ForbiddenCall stopped) {
            return Optional.of(Diagnosis.of(stopped));
        }
        loaded.budget()
                .spendSteps(answer.usage().steps() / factor, answer.usage().stepsOfCallMax() / factor);
        GuardedObject.addCalls(answer.usage().calls());
        Coverage.add(BitSet.valueOf(answer.probes()));
        // A submission could print the arguments of a hidden check into its report.
        if (!check.hidden()) {
            System.out.print(new String(answer.printed(), StandardCharsets.UTF_8));
        }
        if (answer.ending().kind() == Kind.FORBIDDEN) {
            subject.reachedForbidden(answer.ending().message());
        }
        return diagnosis(answer.ending());
    }

    private static CheckAnswer runHere(CheckInfo check, LinkedSubject subject, CheckRequest request, KillSwitch usual)
            throws TimedOut {
        Duration limit = CheckSandbox.timeLimit(check.lab());
        KillSwitch killSwitch =
                limit.compareTo(KillSwitch.limit()) > 0 ? SLOWER.computeIfAbsent(limit, KillSwitch::new) : usual;
        return killSwitch.call(() -> CheckRunner.run(
                subject.tests(check.hidden()),
                subject.classes(),
                request,
                check.lab().project().libraryLoader()));
    }

    /** The request for one check. It holds a hash of the grade's seed, from which no other check's seed follows. */
    public static CheckRequest request(
            CheckInfo check, LinkedSubject subject, long seed, int shrinkTries, CallLimits limits) {
        Path resources = subject.sandbox()
                .map(sandbox -> sandbox.resources(check.hidden()))
                .orElseGet(() -> check.lab().project().resourceFolder(check.hidden()));
        Subject.bind(null, seed);
        return new CheckRequest(
                check.testName(), Subject.seedFor(check.id()), shrinkTries, limits, resources.toString());
    }

    /** What an ending means for its check; empty if it has passed. */
    public static Optional<Diagnosis> diagnosis(Ending ending) {
        String text =
                TestFailure.text(ending.message(), ending.testPlace().isEmpty() ? "" : "at " + ending.testPlace());
        return switch (ending.kind()) {
            case PASSED -> Optional.empty();
            case SKIPPED -> Optional.of(TestFailure.SKIPPED);
            case FORBIDDEN -> Optional.of(Diagnosis.of(new ForbiddenCall(text)));
            case ENDLESS -> Optional.of(Diagnosis.of(new EndlessCall(text)));
            case FAILED ->
                Optional.of(
                        ending.copy().map(ImportedRun::ofRule).orElseGet(() -> failed(Outcome.FAILED, text, ending)));
            case NOT_COMPILED -> Optional.of(failed(Outcome.FAILED, text, ending));
            case CRASHED -> Optional.of(failed(Outcome.CRASHED, text, ending));
        };
    }

    private static Diagnosis failed(Outcome outcome, String text, Ending ending) {
        Optional<Failure.Place> place = Optional.of(
                        new Failure.Place(Harmless.line(ending.file(), Harmless.CHARS_MAX), ending.line()))
                .filter(known -> known.line() > 0);
        Optional<Todo> todo =
                Todo.in(ending.message()).filter(any -> text.contains(" threw UnsupportedOperationException"));
        return new Diagnosis(outcome, Failure.thrown(text, todo, place), outcome.name(), Optional.empty());
    }

    private static Diagnosis ofRule(byte[] copy) {
        try {
            return Diagnosis.of(ThrownCopy.read(copy, RuleBroken.class));
        } catch (IOException e) {
            throw new GraderFault("the failure of a check cannot be read: " + e.getMessage(), e);
        }
    }
}
