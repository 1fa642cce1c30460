package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.Subject;
import gossipkit.tests.TracedRun;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Records the run of one member with scripted peers, for the report's diagram. Messages take no time, and times count
 * from the start of the run.
 */
public final class LoneTrace {

    private final String member;
    private final Function<Address, Optional<String>> peers;
    private final Trace trace;
    private long messageCount;

    /**
     * Begins the run that a report will show.
     *
     * @param stream the number of the member's random stream
     * @param peers the name of the peer at an address; empty if there is none
     */
    public LoneTrace(
            String member,
            long stream,
            String settings,
            TracedRun.Words words,
            Function<Address, Optional<String>> peers) {
        String seed = "seed " + Subject.seed() + (stream == 0 ? "" : ", random stream " + stream);
        this.member = member;
        this.peers = peers;
        this.trace = new Trace(member + " with scripted peers, " + seed + ", " + settings);
        Subject.began(new TracedRun(trace, words).withAlone(member));
    }

    public void called(Duration now, String call) {
        trace.add(new TraceEvent.Called(now.toMillis(), member, call));
    }

    public void arrives(Duration now, Address from, Object message) {
        String sender = peers.apply(from).orElseGet(from::toString);
        addSend(now, sender, Optional.of(member), sender.equals(member) ? new TracedRun.FromItself(message) : message);
    }

    public void returned(Duration now, List<?> actions) {
        long before = trace.count();
        for (Object action : actions) {
            if (action instanceof Outgoing send) {
                addSend(now, member, peers.apply(send.to()), send.message());
            } else if (!(action instanceof TimerRequest)) {
                trace.add(new TraceEvent.Told(now.toMillis(), member, action));
            }
        }
        // If nothing was recorded, the call returned only timers, or no action at all.
        if (trace.count() == before) {
            List<TimerRequest> timers = List.of(actions.toArray(new TimerRequest[0]));
            trace.add(new TraceEvent.Told(now.toMillis(), member, new TracedRun.OnlyTimers(timers)));
        }
    }

    /** Extends the recorded run to the given time. */
    public void lasts(Duration until) {
        trace.lasts(until.toMillis());
    }

    void note(Duration now, String what) {
        trace.add(new TraceEvent.Noted(now.toMillis(), Optional.of(member), what));
    }

    private void addSend(Duration now, String from, Optional<String> to, Object message) {
        messageCount++;
        trace.add(new TraceEvent.Sent(now.toMillis(), messageCount, from, to, message));
        if (to.isPresent()) {
            trace.add(new TraceEvent.Arrived(now.toMillis(), messageCount));
        }
    }
}
