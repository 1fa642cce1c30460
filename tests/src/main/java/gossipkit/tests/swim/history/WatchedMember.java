package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Tasks;
import gossipkit.tests.swim.model.Call;
import gossipkit.tests.swim.model.Clause.Reason;
import gossipkit.tests.swim.model.Model;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Hosts one SWIM member under test: makes its calls, fires its timers on time, and shows each result to the model. */
final class WatchedMember {

    /** Above this many timers per tick, message or claim, a run that has shown a bug ends. Correct code needs two. */
    private static final int TIMERS_PER_INPUT = 10;

    /** Limits {@link #awaitSuspicions}, in which a timer that sets itself again would cause many calls. */
    private static final int LAST_TIMERS_MAX = 1_000;

    private static final Duration LAST_WAIT_MAX = Duration.ofDays(365);

    private final SoloMember member;
    private final Model model;
    private final Referee referee;
    private final boolean tickFirst;
    private final List<Send> pings = new ArrayList<>();
    private final List<GossipAction> returned = new ArrayList<>();
    private final List<String> firedTimers = new ArrayList<>();
    private Duration nextTick = Duration.ZERO;

    /** @param referee is told of each bug; once the model has lost track, the member runs on without it */
    WatchedMember(SoloMember member, boolean tickFirst, Referee referee) {
        this.member = member;
        this.tickFirst = tickFirst;
        this.referee = referee;
        this.model = new Model(member.self(), member.config(), result(Actions.NONE), referee);
        member.show(() -> model.holdings(member.allMembers()));
    }

    SoloMember member() {
        return member;
    }

    Model model() {
        return model;
    }

    List<Send> pings() {
        return pings;
    }

    List<GossipAction> returned() {
        return returned;
    }

    List<String> firedTimers() {
        return firedTimers;
    }

    Actions receive(Address from, GossipMessage message) {
        return finishCall(member.receive(from, message), call -> model.message(from, message, call));
    }

    void bootstrap(List<Address> seeds) {
        finishCall(member.bootstrap(seeds), call -> model.bootstrap(seeds, call));
    }

    void updateMetadata(String key, String value) {
        finishCall(
                callOfTask(Tasks.METADATA, () -> member.updateMetadata(key, value)),
                call -> model.updateMetadata(key, value, call));
    }

    void leave() {
        finishCall(callOfTask(Tasks.LEAVE, member::leave), model::leave);
    }

    /** A crash in a method that only one task writes is blamed on that task. */
    <T> T callOfTask(int task, Supplier<T> call) {
        referee.begins(task);
        T result = call.get();
        referee.begins(Histories.CRASHES);
        return result;
    }

    /** Fires a timer. A stub in handleTimer is blamed on {@code task}, and is ignored in checks of earlier tasks. */
    private Actions fire(String name, int task) {
        try {
            return member.fire(name);
        } catch (ProtocolCrash crash) {
            // A stub returns an invalid result, such as null. For DEATH, it may throw UnsupportedOperationException.
            if (task == Tasks.DEATH ? Tasks.looksUnwritten(crash) : crash.hasReturned()) {
                if (!member.needsTask(task)) {
                    return Actions.NONE;
                }
                referee.begins(task);
            }
            throw crash;
        }
    }

    /** Fires a timer that the member does not wait for, unless it has just asked for one of that name. */
    void fireStale(String name) {
        if (!member.timers().has(name)) {
            finishCall(fire(name, Tasks.DEATH), call -> model.timer(name, call, true));
        }
    }

    /** Demands that the last call has left the member's view unchanged. */
    void demandUnchanged(Reason reason) {
        judge(Actions.NONE, call -> model.unchanged(reason, call));
    }

    /** The next tick, when it is due; now, if it is overdue. Returns what the tick itself has returned. */
    Actions tick() {
        if (nextTick.compareTo(member.now()) > 0) {
            passUntil(tickFirst ? nextTick.minusNanos(1) : nextTick);
            member.setClock(nextTick);
        }
        nextTick = member.now().plus(member.config().probeInterval());
        return finishCall(member.tick(), model::tick);
    }

    /** Lets the time pass, but at most until the next tick is due. */
    void await(Duration time) {
        Duration end = Collections.min(List.of(member.now().plus(time), nextTick));
        passUntil(Collections.max(List.of(end, member.now())));
    }

    /** An Ack at exactly probeTimeout may count or not, so it would show nothing. This lets that instant pass. */
    void avoidProbeTimeout() {
        if (untilNextTick()
                .plus(member.config().probeTimeout())
                .equals(member.config().probeInterval())) {
            await(Duration.ofMillis(1));
        }
    }

    Duration untilNextTick() {
        return nextTick.minus(member.now());
    }

    /** Lets the time pass without a tick. */
    void stall(Duration time) {
        passUntil(member.now().plus(time));
    }

    /** Time passes until each suspicion without a timer of its own has shown whether it ends on time. */
    void awaitSuspicions() {
        model.undecidedUntil(member.clock()).ifPresent(instant -> {
            Duration end = member.now()
                    .plus(Collections.min(List.of(Duration.between(member.clock(), instant), LAST_WAIT_MAX)));
            for (int timer = 0; timer < LAST_TIMERS_MAX && member.now().compareTo(end) < 0; timer++) {
                passUntil(Collections.min(List.of(member.timers().nextDue().orElse(end), end)));
            }
        });
    }

    private void passUntil(Duration end) {
        member.passUntil(end, timer -> {
            if (!timer.due().equals(member.now())) {
                judgeDeadlines();
                member.setClock(timer.due());
            }
            if (firedTimers.size() > TIMERS_PER_INPUT * member.inputs()) {
                referee.endIfBlamed();
            }
            firedTimers.add(timer.name());
            int task = model.mayEndSuspicion(member.clock()) ? Tasks.DEATH : Tasks.SUSPICION;
            judgeLastCall(fire(timer.name(), task), call -> model.timer(timer.name(), call, false));
        });
        judgeDeadlines();
    }

    private void judgeDeadlines() {
        if (!referee.isLost()) {
            model.settled(member.clock());
        }
    }

    /** Judges a call, and runs the timers that it has scheduled without a delay. */
    private Actions finishCall(Actions actions, Consumer<Call> judgement) {
        judgeLastCall(actions, judgement);
        passUntil(member.now());
        return actions;
    }

    private void judgeLastCall(Actions actions, Consumer<Call> judgement) {
        CheckStep.lastCall().judge(() -> judge(actions, judgement));
    }

    private void judge(Actions actions, Consumer<Call> judgement) {
        returned.addAll(actions.all());
        pings.addAll(actions.sends(Ping.class));
        if (!referee.isLost()) {
            judgement.accept(result(actions));
        }
    }

    private Call result(Actions actions) {
        return new Call(member.clock(), actions, member.allMembers(), CheckStep.lastCall());
    }
}
