package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.diagram.FailedStep;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.ValueMismatch;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.sim.InvariantBroken;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.CheckStep;
import gossipkit.tests.GuaranteeBroken;
import gossipkit.tests.Needs;
import gossipkit.tests.RuleAssertionError;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.RunState;
import java.util.Objects;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.MultipleFailuresError;
import org.opentest4j.TestAbortedException;

/**
 * What something thrown out of a check means.
 *
 * @param outcome what the check comes to
 * @param failure why
 * @param kind two failures of one kind are the same mistake, as far as one can tell
 * @param fault what was thrown, if neither the subject nor a broken rule explains it: the grader is at fault
 */
public record Diagnosis(Outcome outcome, Failure failure, String kind, Optional<Throwable> fault) {

    private static final int CHARS_MAX = 2_000;
    private static final String LOST = "lost";
    private static final String ENDLESS = "endless";
    private static final String FORBIDDEN = "forbidden";

    /** Asks the subject's exceptions for their messages, so only a thread under a {@link KillSwitch} may call it. */
    public static Diagnosis of(Throwable thrown) {
        Optional<ForbiddenCall> forbidden = causeIn(thrown, ForbiddenCall.class);
        if (forbidden.isPresent()) {
            return of(
                    Outcome.CRASHED,
                    Failure.of("forbidden: " + safe(forbidden.get().getMessage())),
                    FORBIDDEN);
        }
        Optional<HostGone> gone = causeIn(thrown, HostGone.class);
        if (gone.isPresent()) {
            return lost(gone.get());
        }
        // Such as a host that cannot start: it comes out of a call to the subject, but is none of its doing.
        Optional<Throwable> fault = causeIn(thrown, GraderFault.class).map(Throwable.class::cast);
        if (fault.isPresent()) {
            return new Diagnosis(Outcome.NOT_RUN, Failure.of("the grader itself failed"), LOST, fault);
        }
        Optional<EndlessCall> endless = causeIn(thrown, EndlessCall.class);
        if (endless.isPresent()) {
            return of(
                    Outcome.TIMED_OUT,
                    Failure.of(safe(endless.get().of("a call").getMessage())),
                    ENDLESS);
        }
        Optional<ProtocolCrash> crash = causeIn(thrown, ProtocolCrash.class);
        if (crash.isPresent()) {
            return crashed(crash.get());
        }
        if (thrown instanceof RuleBroken broken) {
            return ofRule(broken);
        }
        if (thrown instanceof GuaranteeBroken broken) {
            return of(
                    Outcome.FAILED,
                    Failure.ofGuarantee(safe(Legible.block(broken.getMessage())), broken.about()),
                    "guarantee");
        }
        if (thrown instanceof InvariantBroken broken) {
            return of(Outcome.FAILED, Failure.of(safe(broken.getMessage())), broken.invariant());
        }
        return thrown instanceof TestAbortedException
                ? TestFailure.skipped(Objects.toString(thrown.getMessage(), ""), "")
                : byOrigin(thrown);
    }

    /** As {@link #of(Throwable)}, but a failed assertion blames its own rule, or else the check's only one. */
    static Diagnosis of(Throwable thrown, CheckInfo check) {
        Diagnosis found = thrown instanceof RuleAssertionError named
                ? ofAssertion(named.getCause(), check, Optional.of(named.clause()))
                : ofAssertion(thrown, check, check.assertedClause());
        Failure failure =
                found.failure().needing(Needs.of(thrown)).at(Optional.of(new FailedStep(CheckStep.blamedBy(thrown))));
        return new Diagnosis(found.outcome(), failure, found.kind(), found.fault());
    }

    private static Diagnosis ofAssertion(Throwable thrown, CheckInfo check, Optional<String> blamed) {
        Diagnosis found = of(thrown);
        boolean isAssertion = thrown.getClass() == AssertionError.class
                || thrown instanceof AssertionFailedError
                || thrown instanceof MultipleFailuresError;
        if (!isAssertion || found.outcome() != Outcome.FAILED) {
            return found;
        }
        Throwable first = thrown instanceof MultipleFailuresError all && all.hasFailures()
                ? all.getFailures().get(0)
                : thrown;
        String message = FailedAssertion.messageOf(first);
        return blamed.map(clause ->
                        ofRule(FailedAssertion.of(clause, check.method().getName(), message)))
                .orElse(found);
    }

    /** A symptom is a kind of its own, so that shrinking neither loses nor finds a classic mistake. */
    private static Diagnosis ofRule(RuleBroken broken) {
        ValueMismatch texts = ValueMismatch.of(Legible.value(broken.expected()), Legible.value(broken.found()))
                .within(CHARS_MAX, CHARS_MAX);
        Failure failure = Failure.ofRule(broken.clause(), texts.expected(), texts.found(), broken.about());

        return broken.isSymptom()
                ? of(Outcome.FAILED, failure.asSymptom(), broken.clause() + " symptom")
                : of(Outcome.FAILED, failure, broken.clause());
    }

    private static Diagnosis byOrigin(Throwable thrown) {
        String kind = Thrown.typeOf(thrown);
        Optional<String> call = RunState.current().callThatThrew(thrown);
        if (call.isPresent() || thrown instanceof VirtualMachineError || Thrown.comesFromSubject(thrown)) {
            return of(
                    Outcome.CRASHED,
                    Thrown.of(thrown).failure(call.map(Legible::line).orElse("the submission")),
                    kind);
        }
        Optional<String> returnedNull = RunState.current().takeNull();
        if (thrown instanceof NullPointerException && returnedNull.isPresent()) {
            return of(Outcome.CRASHED, Failure.of(safe(Legible.line(returnedNull.get()) + " returned null")), "null");
        }
        // The simulator stops runs that never end, and says so: that is about the subject, too.
        if (thrown instanceof AssertionError || isOfSimulator(thrown)) {
            return of(Outcome.FAILED, Failure.of(safe(String.valueOf(thrown.getMessage()))), kind);
        }
        return new Diagnosis(Outcome.NOT_RUN, Failure.of("the check itself crashed"), kind, Optional.of(thrown));
    }

    private static boolean isOfSimulator(Throwable thrown) {
        return thrown.getClass().getPackage() == ProtocolCrash.class.getPackage();
    }

    private static Diagnosis crashed(ProtocolCrash crash) {
        Throwable cause = crash.getCause();
        if (cause == null) {
            return of(Outcome.CRASHED, Failure.of(Harmless.line(crash.getMessage(), CHARS_MAX)), "returned");
        }
        String call = Harmless.line(Legible.line(crash.call() + " of " + crash.member()), CHARS_MAX);
        return of(Outcome.CRASHED, Thrown.of(cause).failure(call), Thrown.typeOf(cause));
    }

    private static Diagnosis lost(HostGone gone) {
        Outcome outcome = switch (gone.reason()) {
            case TIMED_OUT -> Outcome.TIMED_OUT;
            case CRASHED -> Outcome.CRASHED;
            case GIVEN_UP -> Outcome.NOT_RUN;
        };
        return of(outcome, Failure.of(safe(gone.getMessage())), LOST);
    }

    static Diagnosis hung(TimedOut why) {
        return of(Outcome.TIMED_OUT, Failure.of(why.getMessage()), LOST);
    }

    public Diagnosis withNote(String note) {
        return new Diagnosis(outcome, failure.withNote(note), kind, fault);
    }

    /** The same, found after so many calls. */
    Diagnosis after(int calls) {
        return new Diagnosis(outcome, failure.after(calls), kind, fault);
    }

    CheckResult resultOf(CheckInfo check) {
        return CheckResult.of(check, outcome, failure);
    }

    /** Whether that is of the same kind, and was thrown at the same place. */
    public boolean isSameMistake(Diagnosis other) {
        return outcome == other.outcome
                && kind.equals(other.kind)
                && failure.place().equals(other.failure.place());
    }

    /** Whether the subject's process or thread was lost: nothing is worth losing another one. */
    public boolean isLoss() {
        return kind.equals(LOST);
    }

    boolean isEndless() {
        return kind.equals(ENDLESS);
    }

    /** Whether another failure like it would take long to come: no smaller run is looked for. */
    public boolean isCostly() {
        return isLoss() || kind.equals(ENDLESS) || kind.equals(FORBIDDEN);
    }

    private static Diagnosis of(Outcome outcome, Failure failure, String kind) {
        return new Diagnosis(outcome, failure, kind, Optional.empty());
    }

    private static String safe(String text) {
        return Harmless.block(text, CHARS_MAX);
    }

    /** The innermost, since a harness may wrap what another has told already. */
    private static <T extends Throwable> Optional<T> causeIn(Throwable thrown, Class<T> type) {
        return Thrown.chainOf(thrown).filter(type::isInstance).map(type::cast).reduce((outer, inner) -> inner);
    }
}
