package gossipkit.sim;

import java.util.List;
import java.util.Optional;

/** A message arrives at an address, and whatever process then lives there handles it. */
final class Arrival extends MemberEvent {

    private final long number;
    private final Node from;
    private final Node to;
    private final Object message;
    private boolean lost;

    /** @param to null if nobody has that address: it never arrives then */
    Arrival(long number, Node from, Node to, Object message) {
        this.number = number;
        this.from = from;
        this.to = to;
        this.message = message;
    }

    /** From now on nobody will handle it: it gets lost on its way. */
    void lose() {
        lost = true;
    }

    @Override
    void happen(Host host) {
        if (lost) {
            host.miss(this);
        } else {
            super.happen(host);
        }
    }

    @Override
    Life life() {
        return to.life();
    }

    @Override
    String method() {
        return Step.MESSAGE;
    }

    @Override
    String text() {
        return method() + "(" + life().adapter().brief(message, from.name()) + ")";
    }

    @Override
    List<?> call() {
        Life life = to.life();
        return life.adapter().handleMessage(life.protocol(), from.address(), message);
    }

    @Override
    Optional<Object> message() {
        return Optional.of(message);
    }

    /** How a trace tells that it was sent then. */
    TraceEvent sentAt(long atMillis) {
        Optional<String> receiver = Optional.ofNullable(to).map(Node::name);
        return new TraceEvent.Sent(atMillis, number, from.name(), receiver, message);
    }

    /** How a trace tells that it got lost then. */
    TraceEvent lostAt(long atMillis, String why) {
        return new TraceEvent.Lost(atMillis, number, why);
    }

    @Override
    TraceEvent handledAt(long atMillis) {
        return new TraceEvent.Arrived(atMillis, number);
    }

    @Override
    void recordMiss(Trace trace, long nowMillis) {
        trace.add(lostAt(nowMillis, lost ? "loss" : "crashed"));
    }
}
