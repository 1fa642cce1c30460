package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.diagram.CallOutput;
import gossipkit.grading.core.diagram.DiagramCall;
import gossipkit.grading.core.diagram.FailedStep;
import gossipkit.grading.core.diagram.RecordedCall;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.StateTable;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.Run;
import gossipkit.tests.RunState;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs one check with the arguments and the seed of a {@link Token}. */
public final class Replay {

    /** States are read after so many calls at the end of a run. */
    private static final int STATES_MAX = 3_000;

    private final CheckCatalogue catalogue;
    private final KillSwitch killSwitch;

    /**
     * @param catalogue the checks that a token may name
     * @param killSwitch guards each run
     */
    public Replay(CheckCatalogue catalogue, KillSwitch killSwitch) {
        this.catalogue = catalogue;
        this.killSwitch = killSwitch;
    }

    /**
     * @return what came of it, with the trace of the run, even if it passed
     * @throws UsageError if the token names no check, or does not fit it
     * @throws GraderFault if the check itself broke down
     */
    public CheckResult run(LoadedSubject subject, Token token) {
        return run(subject, token, Integer.MAX_VALUE, Set.of());
    }

    /**
     * Repeats a run, and asks each member after each call what it holds. A faulty query may change the member, so the
     * answers count only if the run is the same as without them. Call it only when all points are decided.
     *
     * @return the same result, with states in its calls if they could be read
     */
    public CheckResult withStates(LoadedSubject subject, CheckResult shown) {
        return probed(subject, shown, Set.of());
    }

    /** As {@link #withStates}, and with the changes that the drawn calls make to the subject's own fields. */
    public CheckResult withStatesAndFields(LoadedSubject subject, CheckResult shown) {
        // The fields would give away the inputs of a hidden check.
        return probed(subject, shown, shown.check().hidden() ? Set.of() : drawnCalls(shown));
    }

    /** The ordinals of the calls that have a row in the diagram. */
    private static Set<Integer> drawnCalls(CheckResult shown) {
        Set<Integer> numbers = CheckReport.of(shown).diagram().stream()
                .flatMap(diagram -> diagram.rows().stream())
                .flatMap(row -> row.call().stream())
                .map(DiagramCall::number)
                .collect(Collectors.toSet());
        // The states may give a row to one more call, so a short run has all its calls read.
        boolean isShort = shown.calls().size() <= RunKind.SHORT_RUN_CALLS_MAX;
        return shown.calls().stream()
                .filter(call -> isShort || numbers.contains(call.number()))
                .map(RecordedCall::ordinal)
                .collect(Collectors.toSet());
    }

    private CheckResult probed(LoadedSubject subject, CheckResult shown, Set<Integer> callsWithFields) {
        List<RecordedCall> calls = shown.calls();
        boolean hasQueries = subject.lab().parts().stream()
                .anyMatch(part -> !part.queries().isEmpty() || part.view().isPresent());
        boolean readsNothing = calls.isEmpty() || !hasQueries && callsWithFields.isEmpty();
        if (readsNothing || shown.outcome() == Outcome.TIMED_OUT || killSwitch.hasHadEnough()) {
            return shown;
        }

        int first = calls.size() <= STATES_MAX
                ? 0
                : calls.get(calls.size() - STATES_MAX).ordinal();
        // The subject has printed the same before.
        PrintedOutput dropped = new PrintedOutput();
        try (dropped) {
            CheckResult probed = run(subject, shown.token().orElseThrow(), first, callsWithFields);
            boolean same = probed.story().equals(shown.story())
                    && probed.failure()
                            .map(Failure::found)
                            .equals(shown.failure().map(Failure::found));
            return same ? shown.withCalls(probed.calls()) : shown;
        } catch (GraderFault fault) {
            // The result is complete, and missing states must not void it.
            fault.told();
            return shown;
        }
    }

    /** The same result with its calls. Only an imported lab needs another run for them. */
    public CheckResult withCalls(LoadedSubject subject, CheckResult shown) {
        return RunKind.of(subject.lab()).withCalls(subject, shown, killSwitch);
    }

    /** Replays a run that the grader itself has found, so a token that does not fit is the grader's fault. */
    public CheckResult again(LoadedSubject subject, Token token) {
        try {
            return run(subject, token);
        } catch (UsageError e) {
            throw new GraderFault("the check " + token.checkId() + " takes what no token can hold", e);
        }
    }

    /** The token of a try with those arguments. */
    public static Token token(CheckInfo check, long seed, List<Object> sample) {
        return new Token(check.id(), seed, SampleJson.write(sample));
    }

    /** The error for replaying a check that the course has dropped. */
    public static UsageError droppedCheck(String id) {
        return new UsageError("this course does not grade the check " + id
                + ", so it costs no points and does not prevent a pass: grade again to see the failures that count");
    }

    private CheckInfo find(String id) {
        return catalogue
                .check(id)
                .or(() -> catalogue.bonusEssentials().stream()
                        .filter(check -> check.id().equals(id))
                        .findFirst())
                .orElseThrow(() -> catalogue.lab().terms().dropsCheck(id)
                        ? droppedCheck(id)
                        : new UsageError(
                                "no such check: " + id + catalogue.lab().noteOnMarking(id)));
    }

    private CheckResult run(LoadedSubject subject, Token token, int statesFrom, Set<Integer> callsWithFields) {
        CheckInfo check = find(token.checkId());
        List<Object> arguments = SampleJson.read(token.sample(), check);
        try (RunRecorder recorder = new RunRecorder(statesFrom, callsWithFields)) {
            if (check.isPlain()) {
                OrdinaryTestRun run =
                        new OrdinaryTestRun(check, SuiteSettings.explaining().shrinkTriesMax(), recorder);
                if (!arguments.isEmpty() && check.isOfJqwik()) {
                    run.tryOnly(token.sample());
                }
                Optional<Diagnosis> diagnosis = run.on(subject, token.seed(), killSwitch);
                if (diagnosis.filter(RunKind.of(check.lab())::losesCalls).isPresent()) {
                    return diagnosis.get().resultOf(check).withToken(token);
                }
                Ran shown = run.shown().orElseGet(() -> Ran.of(Optional.empty(), recorder));
                return result(
                                check,
                                new Ran(
                                        diagnosis,
                                        shown.run(),
                                        shown.prints(),
                                        shown.calls(),
                                        shown.state(),
                                        shown.step()))
                        .withToken(token);
            }
            subject.prepareFor(check.hidden());
            subject.budget().cutShort(false);
            Binding.bind(subject, token.seed(), recorder);
            Counterexample given = new Counterexample(check, arguments);
            Ran ran = killSwitch.call(() -> Ran.of(invoke(check, arguments).map(given::addTo), recorder));
            subject.endRun();
            return result(check, ran).withToken(token);
        } catch (TimedOut e) {
            subject.abandonRun();
            return Diagnosis.hung(e).resultOf(check).withToken(token);
        }
    }

    /** What went wrong, if anything did, and what had happened. */
    record Ran(
            Optional<Diagnosis> diagnosis,
            Run run,
            List<CallOutput> prints,
            List<RecordedCall> calls,
            Optional<StateTable> state,
            Optional<FailedStep> step) {

        /** After an exception the model has not seen the last call, so there is no state to compare. */
        static Ran of(Optional<Diagnosis> diagnosis, RunRecorder recorder) {
            boolean ruleBroken =
                    diagnosis.filter(found -> found.outcome() == Outcome.FAILED).isPresent();
            // Reading the state makes calls, so the step comes first.
            Optional<FailedStep> step = recorder.failedStep(diagnosis);
            return new Ran(
                    diagnosis,
                    recorder.finish(),
                    recorder.prints(),
                    recorder.calls(),
                    ruleBroken ? recorder.state() : Optional.empty(),
                    step);
        }
    }

    private static CheckResult result(CheckInfo check, Ran ran) {
        ran.diagnosis().flatMap(Diagnosis::fault).ifPresent(fault -> {
            throw new GraderFault("the check " + check.id() + " crashed: " + fault, fault);
        });
        return new CheckResult(
                check,
                ran.diagnosis().map(Diagnosis::outcome).orElse(Outcome.PASSED),
                ran.diagnosis()
                        .map(found -> found.failure().withState(ran.state()).at(ran.step())),
                Optional.empty(),
                Optional.of(ran.run()),
                ran.prints(),
                ran.calls(),
                List.of());
    }

    /** One run of a check, for the worker thread. */
    static Optional<Diagnosis> invoke(CheckInfo check, List<Object> arguments) {
        RunState.current().takeNull();
        RunState.current().takeStop();
        long callsBefore = GuardedObject.calls();
        try {
            Constructor<?> constructor = check.type().getDeclaredConstructor();
            constructor.setAccessible(true);
            Method method = check.method();
            method.setAccessible(true);
            Object verdict = method.invoke(
                    constructor.newInstance(), DiagnosedTry.copyOf(arguments).toArray());
            return Boolean.FALSE.equals(verdict)
                    ? Optional.of(Diagnosis.of(new AssertionError("the property is false"), check))
                    : Optional.empty();
        } catch (InvocationTargetException e) {
            return Optional.of(TestFailure.ofTry(e.getCause(), check, GuardedObject.calls() > callsBefore));
        } catch (ReflectiveOperationException e) {
            throw new GraderFault("the check " + check.id() + " cannot be called: " + e.getMessage(), e);
        }
    }
}
