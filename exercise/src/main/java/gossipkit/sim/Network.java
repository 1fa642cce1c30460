package gossipkit.sim;

import gossipkit.net.Outgoing;
import java.util.SplittableRandom;

/**
 * Carries messages from member to member. Their fate is decided when they are sent: a message that was on its way when
 * a partition began still arrives, and one that was sent into it is lost, even if it is healed before it would have
 * arrived.
 */
final class Network {

    private final Directory directory;
    private final Links links;
    private final Timeline timeline;
    private final Trace trace;
    private final Latency latency;
    private final double duplication;
    private double loss;
    private long messages;

    // Both are null while all members are in one place.
    private Sites sites;
    private Latency latencyBetweenSites;

    Network(SimulationSettings settings, Timeline timeline, Trace trace) {
        this.directory = new Directory(settings.members());
        this.links = new Links(settings.members());
        this.timeline = timeline;
        this.trace = trace;
        this.latency = Latency.between(settings.latencyMin(), settings.latencyMax());
        this.loss = settings.loss();
        this.duplication = settings.duplication();
    }

    /** Gives a member its address. */
    void register(Node node) {
        directory.enter(node);
    }

    Links links() {
        return links;
    }

    void setLoss(double newLoss) {
        loss = newLoss;
    }

    void setSites(Sites newSites) {
        sites = newSites;
        latencyBetweenSites = Latency.between(newSites.latencyMin(), newSites.latencyMax());
    }

    /** Carries out what that member sends. */
    void send(Node from, Outgoing send, CausalChain chain) {
        // Every message draws the same four numbers: more loss, say, leaves the latencies of the others as they were.
        SplittableRandom wire = from.wire();
        long luck = wire.nextLong();
        boolean doubled = isBelow(duplication, wire.nextLong());
        long delay = wire.nextLong();
        long delayOfCopy = wire.nextLong();

        Node to = directory.at(send.to());
        boolean far = sites != null && to != null && sites.areApart(from.number(), to.number());
        String obstacle = obstacle(from, to, luck, far);
        if (obstacle != null) {
            trace.add(sent(from, to, send.message()).lostAt(timeline.nowMillis(), obstacle));
            return;
        }
        Latency way = far ? latencyBetweenSites : latency;
        carry(from, to, send.message(), way.millis(delay), chain);
        if (doubled) {
            carry(from, to, send.message(), way.millis(delayOfCopy), chain);
        }
    }

    /** Whether {@code nextDouble()} would be: with a probability of 0, nothing has to be made of the draw. */
    private static boolean isBelow(double probability, long draw) {
        return probability > 0 && (draw >>> 11) * 0x1.0p-53 < probability;
    }

    private void carry(Node from, Node to, Object message, long latencyMillis, CausalChain chain) {
        long slownessMillis = links.slownessMillis(from.number(), to.number());
        Arrival arrival = sent(from, to, message);
        arrival.chain = chain == null ? null : chain.thenMessage();
        timeline.schedule(arrival, Millis.sum(latencyMillis, slownessMillis));
    }

    private String obstacle(Node from, Node to, long luck, boolean far) {
        if (to == null) {
            return "no such address";
        }
        String obstacle = links.obstacle(from.number(), to.number());
        if (obstacle != null) {
            return obstacle;
        }
        if (isBelow(loss, luck)) {
            return "loss";
        }
        return far && isBelow(loss + (1 - loss) * sites.loss(), luck) ? "loss between sites" : null;
    }

    /** Numbers a message and tells the trace that it was sent. */
    Arrival sent(Node from, Node to, Object message) {
        messages++;
        Arrival arrival = new Arrival(messages, from, to, message);
        trace.addSent(arrival, timeline.nowMillis());
        return arrival;
    }
}
