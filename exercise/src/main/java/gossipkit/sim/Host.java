package gossipkit.sim;

import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Starts the processes, calls their protocols, carries out what these return, and has every step checked. */
final class Host {

    private final ProtocolAdapter<Object> adapter;
    private final Class<?> actionType;
    private final Seeds seeds;
    private final Timeline timeline;
    private final Network network;
    private final Trace trace;
    private final List<Invariant<Object>> invariants;
    private CausalChain.Limits limits;

    Host(
            ProtocolAdapter<Object> adapter,
            Seeds seeds,
            Timeline timeline,
            Network network,
            Trace trace,
            List<Invariant<Object>> invariants) {
        this.adapter = adapter;
        this.actionType = adapter.actionType();
        this.seeds = seeds;
        this.timeline = timeline;
        this.network = network;
        this.trace = trace;
        this.invariants = invariants;
    }

    /** Starts a process of that member. From now on its turns come, each at a phase of its own. */
    void begin(Node node, int number) {
        Object protocol = ProtocolCall.create(adapter, node, seeds.protocol(node.number(), number), timeline.clock());
        Life life = new Life(node, number, protocol, adapter);
        node.begin(life);
        List<Turn> turns = adapter.turns(protocol, node.number());
        for (int turn = 0; turn < turns.size(); turn++) {
            Recurring recurring = new Recurring(life, turns.get(turn));
            timeline.schedule(
                    recurring, seeds.phase(turn, node.number(), number).nextLong(recurring.intervalMillis()));
        }
    }

    void limitChains(CausalChain.Limits newLimits) {
        limits = newLimits;
    }

    /** Lets a process handle an event. */
    void handle(Life life, MemberEvent event) {
        CausalChain chain = limits == null ? null : chainOf(life, event);
        trace.addCall(event, timeline.nowMillis());
        Object[] actions = ProtocolCall.actionsOf(life, event, actionType);
        for (Object action : actions) {
            carryOut(life, action, chain);
        }
        if (limits != null && isIdleTimer(event, actions)) {
            timeline.refundEvent(limits.idleTimers(timeline.nowMillis()));
        }
        if (!invariants.isEmpty()) {
            check(life, event, actions);
        }
        event.handled(timeline);
    }

    private static boolean isIdleTimer(MemberEvent event, Object[] actions) {
        return event instanceof TimerFiring && actions.length == 1 && actions[0] instanceof TimerRequest;
    }

    private CausalChain chainOf(Life life, MemberEvent event) {
        if (event.chain == null) {
            return new CausalChain();
        }
        event.chain.proceed(limits, () -> event.text() + " of " + life.node().name());
        return event.chain;
    }

    /** Nobody handles that event. */
    void miss(MemberEvent event) {
        if (event.chain != null) {
            event.chain.endWait();
        }
        event.recordMiss(trace, timeline.nowMillis());
    }

    private void carryOut(Life life, Object action, CausalChain chain) {
        if (action instanceof Outgoing outgoing) {
            network.send(life.node(), outgoing, chain);
        } else if (action instanceof TimerRequest timer) {
            TimerFiring firing = new TimerFiring(life, timer.name());
            firing.chain = chain == null ? null : chain.thenTimer(timer, limits);
            timeline.schedule(firing, Millis.roundedUp(timer.delay()));
        } else {
            trace.add(new TraceEvent.Told(timeline.nowMillis(), life.node().name(), action));
        }
    }

    private void check(Life life, MemberEvent event, Object[] actions) {
        Step<Object> step = new Step<>(
                timeline.nowMillis(),
                life.node().name(),
                life.number(),
                life.protocol(),
                event.method(),
                event.message(),
                Collections.unmodifiableList(Arrays.asList(actions)));
        for (Invariant<Object> invariant : invariants) {
            invariant.brokenBy(step).ifPresent(sentence -> {
                throw new InvariantBroken(invariant.name(), sentence);
            });
        }
    }
}
