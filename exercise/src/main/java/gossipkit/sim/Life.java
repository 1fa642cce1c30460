package gossipkit.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One process of a member, from its start to its crash. Its timers and ticks end with it. */
final class Life {

    private final Node node;
    private final int number;
    private final Object protocol;
    private final ProtocolAdapter<Object> adapter;
    private final Deque<MemberEvent> backlog = new ArrayDeque<>(0);
    private boolean ended;
    private boolean paused;
    private long pausedUntilMillis;
    private TraceEvent pauseNote;

    /** @param number 0 for the first life of a member, one more after each restart */
    Life(Node node, int number, Object protocol, ProtocolAdapter<Object> adapter) {
        this.node = node;
        this.number = number;
        this.protocol = protocol;
        this.adapter = adapter;
    }

    Node node() {
        return node;
    }

    int number() {
        return number;
    }

    /** Of the type that {@link #adapter()} makes and takes. */
    Object protocol() {
        return protocol;
    }

    ProtocolAdapter<Object> adapter() {
        return adapter;
    }

    boolean isRunning() {
        return !ended;
    }

    /** Handles an event now, or after the pause, or never. */
    void accept(MemberEvent event, Host host) {
        if (ended) {
            host.miss(event);
        } else if (paused) {
            backlog.addLast(event);
        } else {
            host.handle(this, event);
        }
    }

    /** Handles nothing for that long. A pause under way is only ever prolonged, and stays one event of the trace. */
    void pause(long nowMillis, long millis, Trace trace) {
        pausedUntilMillis = Math.max(pausedUntilMillis, Millis.sum(nowMillis, millis));
        if (paused) {
            TraceEvent whole = noteOfPause(pauseNote.atMillis(), pausedUntilMillis - pauseNote.atMillis());
            trace.merge(pauseNote, noteOfPause(nowMillis, millis), whole);
            pauseNote = whole;
        } else {
            pauseNote = noteOfPause(nowMillis, millis);
            trace.add(pauseNote);
        }
        paused = true;
    }

    private TraceEvent noteOfPause(long atMillis, long millis) {
        return new TraceEvent.Noted(atMillis, Optional.of(node.name()), "pause " + millis + " ms");
    }

    /** Ends the pause if it is over at that instant, and handles in order what it held up. */
    void resume(long nowMillis, Host host) {
        if (ended || nowMillis < pausedUntilMillis) {
            return;
        }
        paused = false;
        while (!backlog.isEmpty()) {
            host.handle(this, backlog.removeFirst());
        }
    }

    /** The process is gone. */
    void end(Host host) {
        ended = true;
        backlog.forEach(host::miss);
        backlog.clear();
    }
}
