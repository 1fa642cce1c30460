package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.sim.Cluster;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.protocol.SimulatedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One member of the subject, node1, among silent peers, node2 to node5: they say what the check has them say. Time is
 * virtual, and passes when the check says so.
 */
public final class Member {

    /** Its number. */
    public static final int SELF = 1;

    private static final int NODES = 5;
    private static final long EVENTS_MAX = 50_000;

    private final SimulatedGroup<BroadcastProtocol> group;
    private final Cluster<BroadcastProtocol> cluster;
    private final BroadcastWords words;
    private final List<List<?>> returned = new ArrayList<>();

    /** Reported in place of a later failure, which it may have caused. On its own, it fails no check. */
    private Optional<RuleBroken> failedSetUp = Optional.empty();

    private LastStep last = new LastStep(CheckStep.begin(), Actions.NONE, "");

    /** The last input or wait. {@code when} tells a wait's time span, since the diagram shows other times too. */
    private record LastStep(CheckStep step, Actions actions, String when) {}

    /** With the default settings, and those peers. */
    public Member(int... peers) {
        this(BroadcastSettings.defaults(), peers);
    }

    /** With those settings, and those peers. */
    public Member(BroadcastSettings settings, int... peers) {
        this(settings, UnaryOperator.identity(), peers);
    }

    /** @param host puts something between the cluster and the member */
    Member(BroadcastSettings settings, UnaryOperator<BroadcastProtocol> host, int... peers) {
        int nodes = Arrays.stream(peers).reduce(NODES, Math::max);
        SimulationSettings calm = SimulationSettings.of(nodes, Subject.seedFor("one member"))
                .withLatency(Duration.ZERO, Duration.ZERO)
                .withEventBudget(EVENTS_MAX);
        Roles roles =
                Roles.honest().played(IntStream.rangeClosed(SELF + 1, nodes).toArray());
        group = BroadcastAdapter.group(settings, calm, roles, host, BroadcastAdapter::receive)
                .blameEndlessRunOn("F4.comes-to-rest", "timers and messages that come to an end")
                .watch(step -> returned.add(step.actions()));
        cluster = group.cluster();
        words = new BroadcastWords(cluster);
        Subject.began(words.run().withAlone("node" + SELF));
        Holdings.offer(this::holdings);
        Arrays.stream(peers).forEach(this::up);
    }

    /** Where a member receives messages. */
    public static Address address(int node) {
        return Cluster.addressOf(node);
    }

    /** A peer comes up. */
    public Actions up(int peer) {
        return act(() -> BroadcastAdapter.up(cluster, SELF, peer));
    }

    /** A peer goes down. */
    public Actions down(int peer) {
        return act(() -> BroadcastAdapter.down(cluster, SELF, peer));
    }

    /** Its application says something. */
    public Actions broadcast(Bytes payload) {
        return act(() -> BroadcastAdapter.broadcast(cluster, SELF, payload));
    }

    /** A message from that peer arrives. */
    public Actions hear(int from, BroadcastMessage message) {
        return act(() -> cluster.deliver(from, SELF, message));
    }

    /** Sets up a check of a later task. If a Prune does not make the peer lazy, a duplicate does. */
    public void makeLazy(int peer) {
        hear(peer, Messages.PRUNE);
        Set<Address> lazy = protocol().lazyPeers();
        if (lazy != null && !lazy.contains(address(peer))) {
            up(peer);
            hear(peer, Messages.gossip(0));
            hear(peer, Messages.gossip(0));
            if (!protocol().lazyPeers().contains(address(peer))) {
                failedSetUp = Optional.of(new RuleBroken(
                        "B5.sender-becomes-lazy",
                        cluster.name(peer) + " to be lazy after its Prune",
                        "lazy peers: " + words.of(lazy)));
            }
        }
    }

    /** A timer of that name runs out, whether or not it has asked for one. */
    public Actions timer(String name) {
        return act(() -> cluster.call(SELF, "handleTimer(\"" + name + "\")", member -> member.handleTimer(name)));
    }

    /** Its process crashes, and a new one starts at the same address, with other random numbers and those peers. */
    public void restart(int... peers) {
        cluster.restart(SELF);
        Arrays.stream(peers).forEach(this::up);
    }

    /** Time passes, and timers run out. */
    public Actions pass(Duration howLong) {
        String when = " from a timer between " + now() + " and " + (now() + howLong.toMillis()) + " ms";
        List<Step<BroadcastProtocol>> timers = timersIn(howLong);
        last = new LastStep(culpritAmong(timers), Actions.of(timers), when);
        return last.actions();
    }

    /** Only a lone timer that has acted is certain to be at fault for what a wait has sent. */
    static CheckStep culpritAmong(List<Step<BroadcastProtocol>> timers) {
        return timers.size() == 1 && !Actions.of(timers).all().isEmpty() ? CheckStep.lastCall() : CheckStep.now();
    }

    /** Time passes: what each timer leads to, in their order. */
    List<Step<BroadcastProtocol>> timersIn(Duration howLong) {
        return group.record(running -> running.runFor(howLong));
    }

    private Actions act(Runnable call) {
        CheckStep step = CheckStep.begin();
        Actions actions = Actions.of(group.record(running -> {
            call.run();
            running.runFor(Duration.ZERO);
        }));
        last = new LastStep(step, actions, "");
        return actions;
    }

    /** Virtual milliseconds since the beginning. */
    long now() {
        return cluster.nowMillis();
    }

    /** What each call so far has returned, with its timers, and in its order. */
    public List<List<?>> returned() {
        return returned;
    }

    /** The state machine itself. */
    public BroadcastProtocol protocol() {
        return cluster.node(SELF);
    }

    /** Its peers. */
    Holdings holdings() {
        return Holdings.of(
                cluster.name(SELF), peers(protocol().eagerPeers(), protocol().lazyPeers()));
    }

    /** Its peers, beside those that it should have. */
    Holdings holdings(Set<Address> eager, Set<Address> lazy) {
        return Holdings.of(cluster.name(SELF), holdings().held().orElseThrow(), peers(eager, lazy));
    }

    private Map<String, String> peers(Set<Address> eager, Set<Address> lazy) {
        return Map.of("eager peers", words.of(eager), "lazy peers", words.of(lazy));
    }

    /** How messages and members are told. */
    public BroadcastWords words() {
        return words;
    }

    /**
     * @param rule the rule that demands it
     * @param expected what the last call should do, and nothing else
     * @throws RuleBroken if it did something else
     */
    public void demandActions(String rule, Actions expected, Actions found) {
        if (!expected.isSameAs(found)) {
            String when = found == last.actions() ? last.when() : "";
            throw failedSetUp.orElse(broken(rule, words.of(expected) + when, found));
        }
    }

    /** Equal actions may come from an earlier step, so only the same object blames the last one. */
    private RuleBroken broken(String rule, String expected, Actions found) {
        if (found != last.actions()) {
            return new RuleBroken(rule, expected, words.of(found));
        }
        boolean silentWait = found.all().isEmpty() && !last.when().isEmpty();
        return last.step()
                .blame(new RuleBroken(rule, expected, silentWait ? "nothing" + last.when() : words.of(found)));
    }

    /** Demands something of actions, and shows them if it does not hold. */
    public void demand(String rule, boolean holds, String expected, Actions found) {
        if (!holds) {
            throw broken(rule, expected, found);
        }
    }

    /** It should deliver a new message from that peer, and send it to those. */
    public void demandSpread(int from, Gossip message, int... to) {
        demandSpread(from, message, hear(from, message), to);
    }

    /** The same for a call that is made already. For a broadcast, the message is from the member itself. */
    public void demandSpread(int from, Gossip message, Actions found, int... to) {
        Actions expected = Actions.NONE.deliver(message).send(message, to);
        boolean takenForOld = from != SELF && !found.sent(Prune.class).isEmpty();
        demandActions(
                takenForOld ? "B2.unknown-id-is-new" : Clauses.ofNewMessage(address(from), expected, found),
                expected,
                found);
    }

    /** Hears a new message in a check of a later task. A copy back to the sender is left out: task 1 charges for it. */
    public Actions hearNew(int from, Gossip message) {
        Send back = new Send(address(from), message);
        return hear(from, message).only(action -> !action.equals(back));
    }

    /** It should answer a duplicate from that peer with Prune, and with nothing else. */
    public void demandPruned(int from, Gossip duplicate) {
        Actions found = hear(from, duplicate);
        demandActions(Clauses.ofDuplicate(address(from), found), Actions.NONE.send(Messages.PRUNE, from), found);
    }

    /** Its peers should be shared out like this. */
    public void demandPeers(String rule, Set<Integer> eager, Set<Integer> lazy) {
        Holdings.offer(() -> holdings(addresses(eager), addresses(lazy)));
        demandPeers(rule, "eager peers: ", eager, protocol().eagerPeers());
        demandPeers(rule, "lazy peers: ", lazy, protocol().lazyPeers());
        Holdings.offer(this::holdings);
    }

    private static Set<Address> addresses(Set<Integer> nodes) {
        return nodes.stream().map(Member::address).collect(Collectors.toSet());
    }

    private void demandPeers(String rule, String what, Set<Integer> expected, Set<Address> found) {
        Set<Address> addresses = addresses(expected);
        if (!addresses.equals(found)) {
            throw failedSetUp.orElse(
                    new RuleBroken(rule, what + words.of(addresses), found == null ? "null" : words.of(found)));
        }
    }

    /**
     * Rule R1 for a call with null.
     *
     * @param text the call, as a learner would write it
     */
    public void demandRefused(String text, Consumer<BroadcastProtocol> call) {
        group.demandRefused(SELF, text, call);
    }
}
