package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.node.Bridge.Delivery;
import gossipkit.net.Address;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage;
import java.util.Optional;

/**
 * What one node sees of its cluster, in the simulator's form: what it exchanges with members that it has heard of. When
 * its messages arrive it cannot know: they are taken down as if they did at once.
 */
final class NodeTrace {

    private final String self;
    private final Hearsay hearsay;
    private final Trace trace;
    private final long startNanos = System.nanoTime();
    private long messages;
    private boolean over;

    NodeTrace(NodeSettings settings, Hearsay hearsay) {
        self = settings.name().value();
        this.hearsay = hearsay;
        trace = new Trace("A real cluster, as " + self
                + " sees it: what is true of the others is not known here, so all count as running.");
    }

    private long nowMillis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    private synchronized void add(TraceEvent event) {
        if (!over) {
            trace.add(event);
        }
    }

    void called(String call) {
        add(new TraceEvent.Called(nowMillis(), self, call));
    }

    void told(MembershipChange change) {
        add(new TraceEvent.Told(nowMillis(), self, change));
    }

    void sent(Address to, GossipMessage message) {
        hearsay.nameAt(to).ifPresent(other -> pass(self, other, message));
    }

    void arrived(Delivery delivery) {
        hearsay.nameAt(delivery.from()).ifPresent(other -> pass(other, self, delivery.message()));
    }

    private void pass(String from, String to, GossipMessage message) {
        messages++;
        add(new TraceEvent.Sent(nowMillis(), messages, from, Optional.of(to), message));
        add(new TraceEvent.Arrived(nowMillis(), messages));
    }

    /** The run so far: nothing is added to it any more. */
    synchronized Trace end() {
        over = true;
        trace.lasts(nowMillis());
        return trace;
    }
}
