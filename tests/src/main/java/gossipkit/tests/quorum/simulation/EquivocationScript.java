package gossipkit.tests.quorum.simulation;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.sim.Cluster;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.model.Certificates;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.QuorumWords;
import gossipkit.tests.simulation.Script;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The script of {@link QuorumSimulation}. node1 broadcasts x. If there are liars, they are node1 and the next members.
 * They equivocate: they tell x to the first half of the honest members, and y to the rest.
 */
record EquivocationScript(Cluster<Quorum> cluster, int liars) implements Script {

    static final String GROUP = History.USUAL_GROUP;
    static final Bytes X = Bytes.utf8("x");
    static final Bytes Y = Bytes.utf8("y");

    /** The call by which a trace shows who lies. */
    static final String BECOMES_A_LIAR = "becomes a liar";

    static final Duration START = Duration.ofSeconds(1);

    /** The liars vote at about the same times as the others. */
    private static final Duration PHASE_LENGTH = Duration.ofMillis(600);

    private static final Slot SLOT = new Slot(Nodes.address(1), 0);

    /** Returns a certificate that outlasts any simulated run. */
    static Certificate certificateOf(Address member) {
        return Certificates.issue(GROUP, member, Nodes.number(QuorumWords.name(member)), Certificates.DISTANT_EXPIRY);
    }

    @Override
    public void begin() {
        if (liars == 0) {
            at(START, 1, "broadcast(x)", member -> member.broadcast(X));
        } else {
            lie(1, Kind.PROPOSE, "proposes x to some and y to others");
        }
        for (int liar = 1; liar <= liars; liar++) {
            restarted(liar); // Only marks the member as a liar in the trace.
            lie(liar, Kind.ECHO, "echoes both stories");
            lie(liar, Kind.READY, "is ready for both stories");
        }
    }

    private void lie(int liar, Kind kind, String text) {
        int lastToldX = liars + (cluster.size() - liars + 1) / 2;
        Certificate own = certificateOf(Nodes.address(liar));
        List<Send> sends = IntStream.rangeClosed(liars + 1, cluster.size())
                .mapToObj(
                        to -> new Send(Nodes.address(to), new QuorumMessage(kind, SLOT, to <= lastToldX ? X : Y, own)))
                .toList();
        at(START.plus(PHASE_LENGTH.multipliedBy(kind.ordinal())), liar, text, played -> sends);
    }

    private void at(Duration when, int node, String text, Function<Quorum, List<?>> call) {
        cluster.at(when, () -> {
            if (cluster.isRunning(node)) {
                cluster.call(node, text, call);
            }
        });
    }

    @Override
    public void restarted(int node) {
        if (node <= liars) {
            cluster.call(node, BECOMES_A_LIAR, played -> List.of());
        }
    }

    @Override
    public void leave(int node) {
        cluster.crash(node);
    }
}
