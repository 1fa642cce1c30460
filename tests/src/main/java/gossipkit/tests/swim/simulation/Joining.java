package gossipkit.tests.swim.simulation;

import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.swim.GossipAction;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.simulation.Script;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * All members join by the first one that they can hope to reach.
 *
 * @param <P> what runs in a process, with a SWIM member in it
 */
public final class Joining<P> implements Script {

    /**
     * The processes that join each other.
     *
     * @param nodes their numbers, in order
     * @param label stands before each call in the trace, if a process is in several pools
     */
    record Pool(List<Integer> nodes, String label) {}

    private final Cluster<P> cluster;
    private final Pool pool;
    private final Duration round;
    private final Function<P, MembershipProtocol> swim;
    private final BiFunction<P, List<GossipAction>, List<?>> actions;
    private final Set<Integer> left = new HashSet<>();
    private final Set<Integer> joining = new TreeSet<>();

    /**
     * @param round how long a member waits before it asks again
     * @param swim the SWIM member in a process
     * @param actions what becomes of its actions in that process
     */
    public Joining(
            Cluster<P> cluster,
            Duration round,
            Function<P, MembershipProtocol> swim,
            BiFunction<P, List<GossipAction>, List<?>> actions) {
        this(cluster, new Pool(IntStream.rangeClosed(1, cluster.size()).boxed().toList(), ""), round, swim, actions);
    }

    /** The same for some of the processes. It ignores what happens to the others. */
    Joining(
            Cluster<P> cluster,
            Pool pool,
            Duration round,
            Function<P, MembershipProtocol> swim,
            BiFunction<P, List<GossipAction>, List<?>> actions) {
        this.cluster = cluster;
        this.pool = pool;
        this.round = round;
        this.swim = swim;
        this.actions = actions;
    }

    @Override
    public void begin() {
        pool.nodes().stream().skip(1).forEach(joining::add);
        joinOnceARound();
    }

    @Override
    public void restarted(int node) {
        if (pool.nodes().contains(node)) {
            left.remove(node);
            joining.add(node);
            join(node);
        }
    }

    @Override
    public void leave(int node) {
        if (pool.nodes().contains(node)) {
            left.add(node);
            call(node, Called.LEAVE, MembershipProtocol::leave);
        }
    }

    /** As a good host does: whoever still knows nobody, since its request or the answer was lost, asks again. */
    private void joinOnceARound() {
        joining.removeIf(node ->
                !takesPart(node) || swim.apply(cluster.node(node)).allMembers().size() > 1);
        joining.forEach(this::join);
        cluster.at(Duration.ofMillis(cluster.nowMillis()).plus(round), this::joinOnceARound);
    }

    private void join(int node) {
        pool.nodes().stream()
                .filter(number -> number != node && takesPart(number))
                .findFirst()
                .ifPresent(contact -> {
                    List<Address> seeds = List.of(cluster.address(contact));
                    call(node, "bootstrap(" + seeds + ")", member -> member.bootstrap(seeds));
                });
    }

    private void call(int node, String text, Function<MembershipProtocol, List<GossipAction>> call) {
        cluster.call(node, pool.label() + text, process -> actions.apply(process, call.apply(swim.apply(process))));
    }

    private boolean takesPart(int node) {
        return cluster.isRunning(node) && !left.contains(node);
    }
}
