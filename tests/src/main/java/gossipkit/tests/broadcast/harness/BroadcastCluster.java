package gossipkit.tests.broadcast.harness;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;

import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.sim.Cluster;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.broadcast.harness.Traffic.Cost;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.protocol.Protocol.Receiver;
import gossipkit.tests.protocol.SimulatedGroup;
import gossipkit.tests.story.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A simulated cluster of the subject. Its links keep the order of messages: all messages from one member to another take
 * the same time.
 */
public final class BroadcastCluster {

    /** Longer than any chain of members that wait for each other, each behind several dead ones. */
    private static final Duration REST = Duration.ofSeconds(20);

    /** Longer than the default waits together, which a class may use in place of its settings. */
    private static final Duration LONG_SILENCE = Duration.ofSeconds(1);

    private static final String AT_REST = "a cluster that comes to rest";
    private static final long MESSAGES_MAX = 20_000;

    /** Far more than the messages: timers that do nothing are free, also one that sets itself again for ever. */
    private static final long EVENTS_MAX = 200_000;

    private final Duration longestSilence;
    private final Traffic traffic = new Traffic();
    private final SimulatedGroup<BroadcastProtocol> group;
    private final Cluster<BroadcastProtocol> cluster;
    private final Links links;
    private final List<Said> said = new ArrayList<>();

    /**
     * With the default settings.
     *
     * @param endless the rule that is broken if the members never come to rest
     * @param graph who is linked with whom
     */
    public BroadcastCluster(String endless, Graph graph) {
        this(endless, graph, BroadcastSettings.defaults());
    }

    /**
     * @param endless the rule that is broken if the members never come to rest
     * @param graph who is linked with whom
     * @param config the settings of the members
     */
    public BroadcastCluster(String endless, Graph graph, BroadcastSettings config) {
        this(endless, graph, config, BroadcastAdapter::receive);
    }

    private BroadcastCluster(
            String endless, Graph graph, BroadcastSettings config, Receiver<BroadcastProtocol> receiver) {
        int slowest = graph.slowMillis().stream().max(Integer::compare).orElse(0);
        this.longestSilence = config.announceDelay()
                .plus(config.graftTimeout())
                .plus(config.retryTimeout())
                .plusMillis(2L * slowest);
        group = BroadcastAdapter.begin("broadcast cluster", graph.members(), config, EVENTS_MAX, receiver)
                .blameEndlessRunOn(endless, AT_REST)
                .watch(traffic::count);
        group.watch(step ->
                demand(endless, group.messages() <= MESSAGES_MAX, AT_REST, "more than " + MESSAGES_MAX + " messages"));
        cluster = group.cluster();
        links = new Links(cluster);
        graph.links().forEach(links::add);
        graph.slowDown(cluster);
    }

    /** A cluster with the default settings, whose members need not handle IHave yet. */
    public static BroadcastCluster beforeRepair(String endless, Graph graph) {
        return new BroadcastCluster(
                endless, graph, BroadcastSettings.defaults(), BroadcastAdapter::receiveBeforeRepair);
    }

    /** A member says something new. */
    public void broadcast(int node) {
        Said message = new Said(node, said.size() + 1, cluster.nowMillis());
        said.add(message);
        BroadcastAdapter.broadcast(cluster, node, message.payload());
    }

    /** A member says something, and all come to rest. Returns how many payloads were sent. */
    public long broadcastAlone(int node) {
        return costOfBroadcast(node).gossips();
    }

    private Cost costOfBroadcast(int node) {
        traffic.countAnew();
        broadcast(node);
        rest();
        return traffic.cost();
    }

    /** Time passes until nobody has anything left to do: nothing was sent for longer than all waits together. */
    public void rest() {
        group.runUntilQuiet(longestSilence, REST);
    }

    /** A member dies, and nobody is told. */
    public void crash(int node) {
        cluster.crash(node);
    }

    /** The neighbours of the dead are told. */
    public void notice() {
        links.dropDead();
    }

    /** Something happens, unless it is about somebody who is not there, and some time passes. */
    public void suffer(Incident incident) {
        if (isThere(incident.one())) {
            switch (incident.kind()) {
                case BROADCAST -> broadcast(incident.one());
                case CRASH -> crash(incident.one());
                case NOTICE -> notice();
                case LINK -> link(incident.one(), incident.other());
                default -> throw new IllegalArgumentException("no such incident: " + incident.kind());
            }
        }
        group.runFor(Duration.ofMillis(incident.millis()));
    }

    private boolean isThere(int node) {
        return node <= cluster.size() && cluster.isRunning(node);
    }

    /** A link comes up, and its other end is told a little later. */
    public void link(int one, int other) {
        if (one != other && isThere(other)) {
            links.addSlowly(one, other);
        }
    }

    /** The living who are connected with that member by links between the living. */
    public Part partOf(int node) {
        return Part.around(node, links.living(cluster.nowMillis()));
    }

    /** The first member that lives, if anybody does. */
    public Optional<Integer> livingMember() {
        return Nodes.running(cluster).stream().findFirst();
    }

    /**
     * The first broadcast of all goes over each link, and over those that are not in the tree twice.
     *
     * @param rule the rule that demands it
     */
    public void demandFlood(String rule, int speaker) {
        Part part = partOf(speaker);
        Cost expected = new Cost(part.treeSize() + 2 * part.spareLinks(), 2 * part.spareLinks(), 0, 0);
        demandEqual(rule, "as the cost of the first broadcast", expected, costOfBroadcast(speaker));
    }

    /**
     * A broadcast in a tree goes to each member once.
     *
     * @param rule the rule that demands it
     */
    public void demandLeanBroadcast(String rule, int speaker) {
        Part part = partOf(speaker);
        Cost found = costOfBroadcast(speaker);
        Cost most = new Cost(part.treeSize(), 0, 0, 2 * part.spareLinks());
        boolean isLean = found.announcedIds() <= most.announcedIds();
        demand(
                rule,
                isLean && found.equals(new Cost(most.gossips(), 0, 0, found.announcedIds())),
                "as the cost of the last broadcast: " + most + (most.announcedIds() > 0 ? " or fewer" : ""),
                found);
    }

    /**
     * Everybody should have delivered each message once. Of those who were cut off from its speaker by deaths, all may
     * have missed it.
     *
     * @param rule the rule that demands it
     */
    public void demandHeard(String rule) {
        try {
            demandHeardByNow(rule);
        } catch (RuleBroken perhapsLate) {
            // The rule sets no deadline, and a wait that is too long looks like rest.
            group.runUntilQuiet(LONG_SILENCE, REST);
            demandHeardByNow(rule);
        }
    }

    private void demandHeardByNow(String rule) {
        for (Said message : said) {
            List<Link> known = links.living(message.atMillis());
            for (int node : Nodes.running(cluster)) {
                demandHeard(rule, message, Part.around(node, known).members());
            }
        }
    }

    private void demandHeard(String rule, Said message, Set<Integer> part) {
        List<String> names = part.stream().map(cluster::name).toList();
        List<String> missedIt = names.stream()
                .filter(name -> traffic.deliveries(name, message.payload()) == 0)
                .toList();
        List<String> heardItAgain = names.stream()
                .filter(name -> traffic.deliveries(name, message.payload()) > 1)
                .toList();
        String expected = Names.of(names) + " to deliver " + message + " once";
        boolean allMissedIt = missedIt.equals(names) && !part.contains(message.by());
        demand(
                rule + ".all-deliver",
                missedIt.isEmpty() || allMissedIt,
                expected,
                "never delivered by " + Names.of(missedIt));
        demand(
                rule + ".nobody-twice",
                heardItAgain.isEmpty(),
                expected,
                "delivered again by " + Names.of(heardItAgain));
    }

    /**
     * The eager links between these members should be a tree, and both ends of each link should agree.
     *
     * @param rule the rule that demands it
     */
    public void demandTree(String rule, Part part) {
        List<Link> tree = new ArrayList<>();
        for (Link link : part.links()) {
            boolean there = isEager(link.one(), link.other());
            if (there != isEager(link.other(), link.one())) {
                String eagerAt = cluster.name(there ? link.one() : link.other());
                throw new RuleBroken(
                        rule + ".both-ends-agree",
                        "both ends of the link " + link + " to agree",
                        "eager at " + eagerAt + " only",
                        eagerAt);
            }
            if (there) {
                tree.add(link);
            }
        }
        int first = part.members().first();
        boolean spans = Part.around(first, tree).members().equals(part.members());
        demand(
                rule,
                spans && tree.size() == part.treeSize(),
                part.treeSize() + " eager links that connect all "
                        + part.members().size() + " members",
                tree.isEmpty() ? "no eager links" : "these eager links: " + Link.text(tree));
    }

    private boolean isEager(int at, int peer) {
        return cluster.node(at).eagerPeers().contains(cluster.address(peer));
    }
}
