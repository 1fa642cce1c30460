package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.engine.Diagnosis;
import gossipkit.grading.core.engine.GuardedObject;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.OrdinaryTestRun;
import gossipkit.grading.core.engine.RunKind;
import gossipkit.grading.core.engine.TestFailure;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Todo;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.StarterTodo;
import gossipkit.grading.remote.host.ThrownCopy;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.tests.RuleBroken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestTemplate;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the checks of an imported lab, in the subject's sandbox or else in this process. */
public final class ImportedRun implements RunKind {

    /** Extra time for each test: a slow one first runs without the optimising compiler, and restarts in a new process. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(5);

    private static final String PASSES_ALONE =
            "This test passes when it runs alone. Probably an earlier test of its class"
                    + " leaves something behind: does your code keep it in a static field?";

    @Override
    public boolean losesCalls(Diagnosis failure) {
        return failure.isLoss() && failure.fault().isEmpty();
    }

    @Override
    public boolean sharesState(CheckInfo check) {
        return TestClassRun.isShared(check);
    }

    /** The library classes that are loaded with a submission include those that the hidden tests use. */
    @Override
    public boolean dependsOnHiddenChecks() {
        return true;
    }

    @Override
    public boolean runsBesideSubject() {
        return true;
    }

    @Override
    public boolean canShowMore(CheckResult result) {
        return result.run().isPresent();
    }

    /** An endless call uses up all its steps again, so only the first timeout is rerun. */
    @Override
    public boolean showsMore(CheckReport check, CheckResult result, boolean isFirst) {
        return check.isViolated() || check.outcome() == Outcome.TIMED_OUT && isFirst;
    }

    @Override
    public CheckResult withCalls(LoadedSubject subject, CheckResult shown, KillSwitch killSwitch) {
        return new ImportedCallTracer(subject, killSwitch).addTo(shown);
    }

    @Override
    public Optional<Diagnosis> run(OrdinaryTestRun test, LoadedSubject loaded, long seed, KillSwitch killSwitch) {
        CheckInfo check = test.check();
        int shrinkTries = test.shrinkTriesMax(); // 0 also turns off the hints that only a report needs
        LinkedSubject subject = (LinkedSubject) loaded.instances();
        TestClassRun run = classRun(check, subject, seed, killSwitch);
        subject.lastEndings().remove(check.id());
        CheckAnswer answer;
        try {
            subject.observations().requireAllowed();
            answer = run.answer(shrinkTries);
        } catch (HostGone | ForbiddenCall stopped) {
            return Optional.of(Diagnosis.of(stopped));
        }
        if (answer.ending().kind().isCutOff()) {
            loaded.budget().noteLimit();
        }
        subject.lastEndings().put(check.id(), answer.ending());
        GuardedObject.addCalls(answer.usage().calls());
        Coverage.add(BitSet.valueOf(answer.probes()));
        System.out.print(new String(answer.printed(), StandardCharsets.UTF_8));
        if (answer.ending().kind() == Kind.FORBIDDEN) {
            subject.reachedForbidden(answer.ending().message());
        }
        boolean addsAloneHint = shrinkTries > 0 && TestClassRun.isShared(check);
        return RowCredit.addTo(diagnosis(answer.ending()), check, answer.rows())
                .map(found -> shrinkTries > 0 || found.isLoss() ? withStatement(found, check, answer.ending()) : found)
                .map(found -> addsAloneHint && passesAlone(run, answer, found) ? found.withNote(PASSES_ALONE) : found);
    }

    private static Diagnosis withStatement(Diagnosis found, CheckInfo check, Ending ending) {
        if (found.failure().todo().isPresent()) {
            return found;
        }
        Failure quoted = found.failure()
                .withStatement(TestStatement.of(check, ending.testPlace().line()));
        return new Diagnosis(found.outcome(), quoted, found.kind(), found.fault());
    }

    private static boolean passesAlone(TestClassRun run, CheckAnswer together, Diagnosis found) {
        try {
            return List.of(Kind.FAILED, Kind.CRASHED).contains(together.ending().kind())
                    && found.failure().todo().isEmpty()
                    && run.alone(0).ending().kind() == Kind.PASSED;
        } catch (HostGone givenUp) {
            return false;
        }
    }

    static TestClassRun classRun(CheckInfo check, LinkedSubject subject, long seed, KillSwitch killSwitch) {
        LinkedSubject.Sandbox place = subject.sandbox().orElse(new LocalChecks(check.lab(), killSwitch));
        return new TestClassRun(check, subject, place, seed, subject::limitsOf);
    }

    /** Turns the end of a test run into the diagnosis of its check; empty if the test passed. */
    public static Optional<Diagnosis> diagnosis(Ending ending) {
        String text = TestFailure.text(ending.message(), placeOf(ending));
        return switch (ending.kind()) {
            case PASSED -> Optional.empty();
            case SKIPPED -> Optional.of(TestFailure.skipped(ending.message(), placeOf(ending)));
            case NOT_RUN -> Optional.of(Diagnosis.of(new HostGone(HostGone.Reason.GIVEN_UP, text)));
            case FORBIDDEN -> Optional.of(Diagnosis.of(new ForbiddenCall(text)));
            case ENDLESS -> Optional.of(Diagnosis.of(new EndlessCall(text)));
            case HUNG -> Optional.of(Diagnosis.of(new HostGone(HostGone.Reason.TIMED_OUT, text)));
            case DIED -> Optional.of(Diagnosis.of(new HostGone(HostGone.Reason.CRASHED, text)));
            case FAILED ->
                Optional.of(
                        ending.copy().map(ImportedRun::ofRule).orElseGet(() -> failed(Outcome.FAILED, text, ending)));
            case NOT_COMPILED ->
                Optional.of(new Diagnosis(
                        Outcome.FAILED,
                        Failure.of(text).notCompiled(ending.message()),
                        ending.kind().name(),
                        Optional.empty()));
            case CRASHED -> Optional.of(failed(Outcome.CRASHED, text, ending));
        };
    }

    private static String placeOf(Ending ending) {
        String place = ending.testPlace().text();
        return place.isEmpty() ? "" : "at " + place;
    }

    private static Diagnosis failed(Outcome outcome, String text, Ending ending) {
        Optional<Failure.Place> place = Optional.of(
                        new Failure.Place(Harmless.line(ending.file(), Harmless.CHARS_MAX), ending.line()))
                .filter(known -> known.line() > 0);
        // If a stub threw in a static initialiser in an earlier test, the JVM now reports this error in its place.
        Optional<Todo> todo = ending.exception()
                .filter(type ->
                        StarterTodo.isType(type) || type.equals(ExceptionInInitializerError.class.getSimpleName()))
                .flatMap(type -> Todo.in(ending.message()));
        Failure failure = Failure.thrown(text, todo, place)
                .shownAs(TestFailure.display(ending.message(), ending.difference(), placeOf(ending)));
        return new Diagnosis(
                outcome, ending.exception().map(failure::causedBy).orElse(failure), outcome.name(), Optional.empty());
    }

    private static Diagnosis ofRule(byte[] copyOfThrown) {
        try {
            return Diagnosis.of(ThrownCopy.read(copyOfThrown, RuleBroken.class));
        } catch (IOException e) {
            throw new GraderFault("the failure of a check cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public Duration computingMax(Lab lab, List<CheckInfo> checks) {
        Duration longest = Duration.ZERO;
        Duration untimed = Duration.ZERO;
        Duration timed = Duration.ZERO;
        for (CheckInfo check : checks) {
            // Tests without a timeout share the CPU limit of the task. Each test with a timeout adds its own.
            CallLimits limits = CheckLimits.of(check, true);
            Duration oneRun = limits.computing(Duration.ZERO);
            Duration allRows = oneRun.multipliedBy(Math.max(1, limits.rows())).plus(RESTART_TIME);
            longest = Collections.max(List.of(longest, oneRun));
            if (!limits.isTimed()) {
                untimed = untimed.plus(allRows);
            } else if (limits.rows() == 0 && hasRows(check)) { // the number of rows is not known
                timed = timed.plus(CheckLimits.computingOfTimedTest(limits)).plus(oneRun);
            } else {
                timed = timed.plus(allRows);
            }
        }
        Duration ofTask =
                CheckLimits.computingOfTask(lab.limitFactor(), longest).plus(longest);
        return timed.plus(Collections.min(List.of(untimed, ofTask)));
    }

    private static boolean hasRows(CheckInfo check) {
        return Stream.of(TestTemplate.class, TestFactory.class)
                        .anyMatch(kind -> AnnotationSupport.isAnnotated(check.method(), kind))
                || Stream.concat(Stream.of(check.type()), check.nested().stream())
                        .anyMatch(type -> AnnotationSupport.isAnnotated(type, ClassTemplate.class));
    }
}
