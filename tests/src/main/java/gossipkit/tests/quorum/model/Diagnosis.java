package gossipkit.tests.quorum.model;

import gossipkit.quorum.Kind;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Mismatch.Fault;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the task and the clause that cause a {@link Mismatch} in the lab "quorum".
 *
 * <p>A member's state cannot be inspected, so a bug shows late: a stranger's vote that was counted shows as an early
 * Ready. So control runs replay the history without the features of the last task, then also without those of the task
 * before, and so on. The first control run that the member passes identifies the cause.
 */
public final class Diagnosis {

    private record Cause(int task, String clause) {}

    private final Cause cause;
    /** The mismatch of the last run that went wrong. */
    private Mismatch mismatch;

    /** Makes the control runs. */
    public Diagnosis(Mismatch first) {
        mismatch = first;
        cause = first.isTodo()
                ? ofLastCall()
                : causeInLimits()
                        .or(this::causeInLapse)
                        .or(this::causeInAdmission)
                        .or(this::causeInEarlierVotes)
                        .or(this::causeInCounting)
                        .or(this::causeInProposing)
                        .orElseGet(this::ofLastCall);
    }

    public int task() {
        return cause.task();
    }

    /** Reports the cause to the referee, and fails the check if the referee counts it. A crash always fails. */
    public void reportTo(Referee referee) {
        referee.begins(task());
        if (mismatch.crash().isPresent()) {
            fail();
        }
        try {
            referee.note(task(), mismatch.as(cause.clause()));
        } catch (RuleBroken counts) {
            fail();
        }
    }

    /** Fails the check. Replays the failing run first, because a report draws the run that was played last. */
    public void fail() {
        Player.play(history());
        if (mismatch.crash().isPresent()) {
            throw mismatch.crash().get();
        }
        throw CheckStep.lastCall().blame(mismatch.as(cause.clause()));
    }

    private Optional<Cause> causeInLimits() {
        boolean crash = mismatch.aspect() == Aspect.CRASH;
        return control(crash ? ControlHistories.withoutExtremeDates(history()) : history(), Task.ROBUST, "R1")
                .or(() -> causeInIgnored(Task.FLOOD, "L1.ignored-is-not-first"))
                .or(() -> control(ControlHistories.withFewSlots(history()), Task.FLOOD, "L2.nothing-is-forgotten"))
                .or(() -> control(
                        ControlHistories.farFromLimits(history()),
                        crash ? Task.ROBUST : Task.FLOOD,
                        "L2.no-other-limit"));
    }

    private Optional<Cause> causeInLapse() {
        return causeInIgnored(Task.LAPSE, "A4.refused-is-not-first")
                .or(() -> ifMissing(() ->
                        control(ControlHistories.withLastingVoters(history()), Task.LAPSE, "A4.counted-stays-counted")))
                .or(() -> ifMissing(() -> control(
                        ControlHistories.withLastingSenders(history()), Task.LAPSE, "A3.good-certificate-passes")))
                .or(() -> control(ControlHistories.withoutLapses(history()), this::ofLapse));
    }

    /** If time alone makes the difference, the member forgets old slots. */
    private Cause ofLapse() {
        if (ControlHistories.onlyTimePasses(history())) {
            return new Cause(Task.FLOOD, "L2.nothing-is-forgotten");
        }
        return new Cause(Task.LAPSE, mismatch.isLacking() ? "A5.the-member-goes-on" : "A5.the-group-stays");
    }

    /** A bug in sending skips the second control run, which would hide that a received certificate is forwarded. */
    private Optional<Cause> causeInAdmission() {
        return causeInIgnored(Task.ADMIT, "A4.refused-is-not-first")
                .or(() -> mismatch.aspect() == Aspect.SENDING
                        ? Optional.empty()
                        : control(ControlHistories.withOneCertificateEach(history()), Task.ADMIT, "A1.one-voice"));
    }

    /** Looks for the cause in earlier votes that should not affect the last call. */
    private Optional<Cause> causeInEarlierVotes() {
        return control(without(Kind.READY, Task.DELIVER), this::ofEarlierReadies)
                .or(() -> mismatch.aspect() == Aspect.ECHO || mismatch.aspect() == Aspect.CRASH
                        ? control(without(Kind.ECHO, Task.READY), Task.READY, "E1.whatever-votes-came")
                        : Optional.empty());
    }

    /** Leaves out the messages of this kind, but only if the mismatch is in a task before the one that handles them. */
    private History without(Kind kind, int itsTask) {
        return mismatch.task() >= itsTask ? history() : history().withoutArrivals(one -> one.kind() == kind);
    }

    private Cause ofEarlierReadies() {
        boolean again = mismatch.fault() == Fault.AGAIN;
        return switch (mismatch.aspect()) {
            case ECHO ->
                again
                        ? new Cause(Task.FLOOD, "L2.nothing-is-forgotten")
                        : new Cause(Task.READY, "E1.whatever-votes-came");
            case PROPOSE, SENDING -> ofLastCall();
            default -> new Cause(Task.DELIVER, again ? "Q3.one-ready-for-both-rules" : "V2.kinds-apart");
        };
    }

    /** Looks for the cause of a wrong Ready or Deliver after a vote. A repeated one needs no control run. */
    private Optional<Cause> causeInCounting() {
        if (!mismatch.isOfCounting()) {
            return Optional.empty();
        }
        return causeInIgnored(Task.READY, flaw -> new Cause(mismatch.task(), flaw.clause()))
                .or(() -> causeInOthers(
                        "V2.slots-apart", (last, one) -> !one.slot().equals(last.slot())))
                .or(() -> causeInOthers(
                        "V2.kinds-apart", (last, one) -> one.kind() != last.kind() && one.kind() != Kind.PROPOSE))
                .or(() -> causeInOthers(
                        "V2.payloads-apart",
                        (last, one) ->
                                one.kind() == last.kind() && !one.payload().equals(last.payload())))
                .or(() -> causeInOthers(
                        countsOwnEchoEarly() ? "S1.own-vote-on-arrival" : "V2.whatever-was-proposed",
                        (last, one) -> one.kind() == Kind.PROPOSE))
                .or(() -> ifMissing(() -> control(
                        ControlHistories.withProposeFirst(history()), mismatch.task(), "V2.whatever-was-proposed")))
                .or(() -> mismatch.aspect() == Aspect.DELIVER
                        ? ifMissing(() ->
                                control(ControlHistories.inFirstSlot(history()), Task.DELIVER, "D2.slots-do-not-wait"))
                        : Optional.empty());
    }

    /** Whether the Ready came before the member's own Echo arrived, or was missing when that Echo arrived. */
    private boolean countsOwnEchoEarly() {
        Predicate<Arrival> own = one ->
                one.kind() == Kind.ECHO && one.from().equals(history().own().holder());
        return mismatch.fault() == Fault.EXTRA
                ? history().endsWith(Kind.ECHO) && history().arrivals().noneMatch(own)
                : mismatch.fault() == Fault.MISSING
                        && history().lastArrival().filter(own).isPresent();
    }

    private Optional<Cause> causeInProposing() {
        if (mismatch.aspect() == Aspect.PROPOSE) {
            int limit = history().group().maxPayload();
            return mismatch.fault() == Fault.REFUSAL && mismatch.expected().refuses()
                    ? Optional.empty()
                    : control(
                            history()
                                    .without(call -> call instanceof Broadcast one
                                            && one.payload().size() > limit),
                            Task.PROPOSE,
                            "B2.a-refusal-uses-no-number");
        } else if (mismatch.aspect() != Aspect.ECHO || !history().endsWith(Kind.PROPOSE)) {
            return Optional.empty();
        }
        return causeInIgnored(Task.ECHO, "E2.ignored-is-not-first")
                .or(() -> ifMissing(() ->
                        causeInOthers("E1.each-slot", (last, one) -> !one.slot().equals(last.slot()))));
    }

    private Cause ofLastCall() {
        int task = mismatch.task();
        if (mismatch.aspect() == Aspect.CRASH) {
            return new Cause(task == Task.ECHO ? Task.ROBUST : task, "R1");
        } else if (mismatch.aspect() == Aspect.SENDING || isAloneAndLeavesItselfOut()) {
            return new Cause(
                    task == Task.PROPOSE ? task : Task.READY,
                    mismatch.fault() == Fault.WRONG ? "S1.own-certificate" : "S1.one-send-to-each");
        }
        return new Cause(task, mismatch.clause());
    }

    private boolean isAloneAndLeavesItselfOut() {
        return history().group().members().size() == 1
                && mismatch.fault() == Fault.MISSING
                && mismatch.aspect() != Aspect.DELIVER
                && Player.play(ControlHistories.sendingToTwo(history())).containsKey(Aspect.SENDING);
    }

    /** If a due action is missing, an ignored message has displaced a valid one: blames {@code clauseIfMissing}. */
    private Optional<Cause> causeInIgnored(int task, String clauseIfMissing) {
        return causeInIgnored(
                task, flaw -> new Cause(task, mismatch.fault() == Fault.MISSING ? clauseIfMissing : flaw.clause()));
    }

    /** Leaves out the messages that the task's rules ignore, one kind of flaw at a time. */
    private Optional<Cause> causeInIgnored(int task, Function<MessageValidity, Cause> blame) {
        return Stream.of(MessageValidity.values())
                .filter(flaw -> flaw.task() == task)
                .flatMap(flaw -> control(history().without(flaw), () -> blame.apply(flaw)).stream())
                .findFirst();
    }

    /** Leaves out the messages that differ in some way from the last one. */
    private Optional<Cause> causeInOthers(String clause, BiPredicate<Arrival, Arrival> differs) {
        return history()
                .lastArrival()
                .flatMap(last ->
                        control(history().withoutArrivals(one -> differs.test(last, one)), mismatch.task(), clause));
    }

    /** Makes the control run only if the last call is a message whose due action is missing or wrong. */
    private Optional<Cause> ifMissing(Supplier<Optional<Cause>> control) {
        return mismatch.isLacking() && history().lastArrival().isPresent() ? control.get() : Optional.empty();
    }

    private Optional<Cause> control(History easier, int task, String clause) {
        return control(easier, () -> new Cause(task, clause));
    }

    /** Returns the cause if the member passes the easier history. Otherwise its mismatch replaces {@link #mismatch}. */
    private Optional<Cause> control(History easier, Supplier<Cause> ifPassed) {
        Mismatch remaining =
                easier.equals(history()) ? mismatch : Player.play(easier).get(mismatch.aspect());
        if (remaining == null) {
            return Optional.of(ifPassed.get());
        }
        mismatch = remaining;
        return Optional.empty();
    }

    private History history() {
        return mismatch.history();
    }
}
