package gossipkit.tests.broadcast.harness;

import static gossipkit.tests.Demands.demand;

import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Bytes;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.Cluster;
import gossipkit.tests.Measurement;
import gossipkit.tests.broadcast.harness.Traffic.Cost;
import gossipkit.tests.protocol.Nodes;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/** A cluster for the guarantees of "broadcast". It checks no rules, and only counts what is delivered and sent. */
public final class ObservedCluster {

    /** Several times what a correct subject needs, even with timers that do nothing. */
    private static final long EVENTS_MAX = 20_000;

    private final Graph graph;
    private final Cluster<BroadcastProtocol> cluster;
    private final Traffic traffic = new Traffic();
    /** The payloads of all broadcasts so far. */
    private final List<Bytes> said = new ArrayList<>();

    private String budgetError;

    private ObservedCluster(Graph graph, BroadcastSettings settings) {
        this.graph = graph;
        cluster = BroadcastAdapter.begin(
                        "observed cluster", graph.members(), settings, EVENTS_MAX, BroadcastAdapter::receive)
                .watch(traffic::count)
                .cluster();
    }

    public static ObservedCluster after(Graph graph, Consumer<ObservedCluster> script) {
        return after(graph, BroadcastSettings.defaults(), script);
    }

    /** Links members with the given settings, and plays the script. A flood of messages ends it early. */
    public static ObservedCluster after(Graph graph, BroadcastSettings settings, Consumer<ObservedCluster> script) {
        ObservedCluster observed = new ObservedCluster(graph, settings);
        try {
            graph.links().forEach(link -> BroadcastAdapter.link(observed.cluster, link.one(), link.other()));
            graph.slowDown(observed.cluster);
            script.accept(observed);
        } catch (BudgetExhausted budgetError) {
            observed.budgetError = budgetError.getMessage();
        }
        return observed;
    }

    /** The member broadcasts a new payload, and the time {@code then} passes. */
    public void broadcast(int node, Duration then) {
        broadcast(node, Bytes.of(BigInteger.valueOf(said.size() + 1).toByteArray()), then);
    }

    /** The member broadcasts the latest payload again, and the time {@code then} passes. */
    public void repeat(int node, Duration then) {
        broadcast(node, said.get(said.size() - 1), then);
    }

    private void broadcast(int node, Bytes payload, Duration then) {
        said.add(payload);
        traffic.countAnew();
        BroadcastAdapter.broadcast(cluster, node, payload);
        pass(then);
    }

    public void pass(Duration howLong) {
        cluster.runFor(howLong);
    }

    /** A member dies, and nobody is told. */
    public void crash(int node) {
        cluster.crash(node);
    }

    /** The member handles nothing for the given time, and then catches up. */
    public void pause(int node, Duration howLong) {
        cluster.pause(node, howLong);
    }

    public void peerDown(int node, int peer) {
        BroadcastAdapter.down(cluster, node, peer);
    }

    public void peerUp(int node, int peer) {
        BroadcastAdapter.up(cluster, node, peer);
    }

    /** A new process takes the place of a member, and is told of its peers. */
    public void restart(int node) {
        cluster.restart(node);
        for (Link link : graph.links()) {
            if (link.one() == node || link.other() == node) {
                BroadcastAdapter.up(cluster, node, link.one() == node ? link.other() : link.one());
            }
        }
    }

    /** How many deliveries the living members have repeated or, if none, how many they lack. */
    public Measurement wrongDeliveries(String when) {
        Measurement repeated = repeatedDeliveries(when);
        return repeated.value() > 0 ? repeated : missingDeliveries(when);
    }

    public Measurement repeatedDeliveries(String when) {
        return Measurement.of(when + ", a message comes twice. Repeated deliveries", count(lack -> Math.max(0, -lack)));
    }

    public Measurement missingDeliveries(String when) {
        return measurement(when + ", a message is lost. Missing deliveries", count(lack -> Math.max(0, lack)));
    }

    /** Sums {@code wrong(lack)} over all running members and payloads. The lack is expected minus actual deliveries. */
    private long count(IntUnaryOperator wrong) {
        Map<Bytes, Integer> due = said.stream().collect(Collectors.toMap(payload -> payload, once -> 1, Integer::sum));
        return living().stream()
                .flatMap(name -> due.keySet().stream().map(text -> due.get(text) - traffic.deliveries(name, text)))
                .mapToInt(wrong::applyAsInt)
                .sum();
    }

    /** How many living members have not delivered the last message yet. */
    public Measurement membersWaiting(String what) {
        Bytes last = said.get(said.size() - 1);
        return measurement(
                what,
                living().stream()
                        .filter(member -> traffic.deliveries(member, last) == 0)
                        .count());
    }

    /** How many payloads were sent since the last broadcast began. */
    public Measurement payloads(String when) {
        return measurement("payloads sent for " + when, traffic.cost().gossips());
    }

    /** How many ids, Grafts and Prunes were sent since the last broadcast began. */
    public Measurement overhead(String when) {
        Cost cost = traffic.cost();
        return measurement(
                "ids, Grafts and Prunes sent for " + when, cost.announcedIds() + cost.grafts() + cost.prunes());
    }

    private List<String> living() {
        return Nodes.running(cluster).stream().map(cluster::name).toList();
    }

    /** Fails if a flood ended the run early, because such a run cannot show that something never happens. */
    private Measurement measurement(String what, long value) {
        demand("F4.comes-to-rest", budgetError == null, "a cluster that comes to rest", budgetError);
        return Measurement.of(what, value);
    }
}
