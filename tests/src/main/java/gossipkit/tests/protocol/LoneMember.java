package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Demands;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * One member under test, whose peers are scripted by the check. Its clock starts at the epoch, and time passes only
 * when the check says so. Every method that calls the member throws {@link ProtocolCrash} if the member throws or
 * returns null. {@code P} is the interface of a member.
 */
public final class LoneMember<P> {

    private final Protocol<P> protocol;
    private final String name;
    private final ActionText actionText;
    private final LoneTrace trace;
    private final PendingTimers timers = new PendingTimers();
    private Duration now = Duration.ZERO;
    private final AdjustableMemberClock clock = new AdjustableMemberClock(() -> Instant.EPOCH.plus(now));
    private final P member;
    private String lastTimerCall = "handleTimer";

    /** The member node1. Its peers are at the addresses of {@link Nodes}. */
    public LoneMember(Protocol<P> protocol) {
        this(protocol, Nodes.address(1), Nodes::name, "the constructor", 0);
    }

    /**
     * @param names what a report calls the member at an address
     * @param constructor what a report calls the constructor
     * @param stream selects the member's random numbers: another stream gives other choices
     */
    public LoneMember(
            Protocol<P> protocol, Address self, Function<Address, String> names, String constructor, long stream) {
        this.protocol = protocol;
        this.name = names.apply(self);
        this.actionText = new ActionText(name, protocol.words(), names);
        this.trace = new LoneTrace(name, stream, protocol.settings(), protocol.words(), names.andThen(Optional::of));
        RandomGenerator random = new SplittableRandom(Subject.seedFor("member " + stream));
        this.member = Guard.call(name, constructor, () -> protocol.create(name, self, random, clock));
    }

    /** Calls the member as its application would. A diagram shows {@code text}, such as {@code publish(cake)}. */
    public Actions call(String text, Function<P, List<?>> call) {
        trace.called(now, text);
        return callAndRecord(text, call);
    }

    /** The application calls a method of the member that returns nothing. */
    public void run(String text, Consumer<P> call) {
        call(text, called -> {
            call.accept(called);
            return List.of();
        });
    }

    public Actions receive(Address from, Object message) {
        trace.arrives(now, from, message);
        return callAndRecord("handleMessage(" + message + ")", called -> protocol.handleMessage(called, from, message));
    }

    private Actions callAndRecord(String text, Function<P, List<?>> call) {
        Actions actions = new Actions(Guard.list(name, text, () -> call.apply(member)));
        timers.add(now, actions.all());
        trace.returned(now, actions.all());
        trace.lasts(now);
        return actions;
    }

    /** Time passes, and the timers that are due run in order. Returns the actions of all of them. */
    public Actions pass(Duration howLong) {
        Duration end = now.plus(howLong);
        List<Object> actions = new ArrayList<>();
        try {
            timers.runUntil(end, timer -> actions.addAll(fire(timer).all()));
        } catch (BudgetExhausted endless) {
            throw ProtocolCrash.returned(name, lastTimerCall, "a new timer again and again: " + endless.getMessage());
        }
        now = end;
        trace.lasts(now);
        return new Actions(actions);
    }

    private Actions fire(PendingTimers.Timer timer) {
        now = timer.due().compareTo(now) > 0 ? timer.due() : now;
        lastTimerCall = "handleTimer(\"" + timer.name() + "\")";
        return call(lastTimerCall, called -> protocol.handleTimer(called, timer.name()));
    }

    /** Sets the time of the run, without firing timers. Timers that are due wait for {@link #pass}. */
    public void skipTo(Duration sinceStart) {
        now = sinceStart;
    }

    /**
     * Sets the member's clock forward, to any instant. The time of the run and the timers stay as they are.
     *
     * @throws IllegalArgumentException if the clock shows a later time
     */
    public void setClock(Instant time) {
        trace.note(now, clock.set(time));
    }

    public InstantSource clock() {
        return clock;
    }

    /** What a query returns. The diagram does not show the call. */
    public <T> T ask(String text, Function<P, T> query) {
        return Guard.call(name, text, () -> query.apply(member));
    }

    /** The member under test, as {@link Protocol#maker} returned it. */
    public P member() {
        return member;
    }

    /** Describes the actions briefly: {@code Echo x to node1..node4}. */
    public String text(ActionList actions) {
        return actionText.of(actions);
    }

    /** Demands that a call returned the expected actions, in any order. Timers are ignored. */
    public void demandActions(String rule, List<?> expected, ActionList found) {
        actionText.demand(rule, expected, found);
    }

    /** The failure of the last call, which has accepted null. Only now does the diagram get that call. */
    @API(status = API.Status.INTERNAL)
    public RuleBroken notRefused(String text) {
        trace.called(now, text);
        return Demands.notRefused(text);
    }

    /** Demands that a call with a null argument throws {@link NullPointerException} (rule R1 of most labs). */
    public void demandRefused(String text, Consumer<P> call) {
        if (!ask(text, called -> Demands.refuses(() -> call.accept(called)))) {
            throw notRefused(text);
        }
    }
}
