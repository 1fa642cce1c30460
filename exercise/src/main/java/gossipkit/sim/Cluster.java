package gossipkit.sim;

import gossipkit.net.Address;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A cluster of any protocol, on one thread and virtual time. Its members are numbered from 1, and all processes run from
 * the start. Methods such as {@link #crash} take effect at once, and time passes only in {@link #runFor}.
 *
 * <p>Every method that takes a member's number throws {@link IllegalArgumentException} if there is no such member.
 * Every method that calls a protocol, and {@code runFor}, may throw {@link ProtocolCrash}, {@link InvariantBroken} or
 * {@link BudgetExhausted}. Then the run is over, and you can only read its {@link #trace()} and the views of its
 * members.
 *
 * @param <P> the interface of a member
 */
public class Cluster<P> {

    private final Node[] nodes;
    private final Timeline timeline;
    private final Trace trace;
    private final Network network;
    private final Host host;

    /**
     * @param adapter makes a protocol for each member, and again after each restart
     * @param settings the settings of the run
     * @param invariants conditions to check after every call of a protocol, in this order; make new ones for each run
     * @throws ProtocolCrash if a protocol cannot be made
     */
    public Cluster(ProtocolAdapter<P> adapter, SimulationSettings settings, List<? extends Invariant<P>> invariants) {
        this(adapter, settings, invariants, new EventQueue());
    }

    /**
     * A cluster in which a schedule decides whether and when each message arrives. It ignores latency, loss and
     * duplication in the settings. Use it in a {@link ScheduleSearch}.
     */
    public Cluster(
            Schedule schedule,
            ProtocolAdapter<P> adapter,
            SimulationSettings settings,
            List<? extends Invariant<P>> invariants) {
        this(
                adapter,
                settings.withLatency(Duration.ZERO, Duration.ZERO)
                        .withLoss(0)
                        .withDuplication(0)
                        .withShuffledTies(false),
                invariants,
                new OpenOrder(schedule));
    }

    // The members that an adapter makes are given to that adapter, and to invariants of the same type, only.
    @SuppressWarnings("unchecked")
    Cluster(
            ProtocolAdapter<P> adapter,
            SimulationSettings settings,
            List<? extends Invariant<P>> invariants,
            Agenda queue) {
        Seeds seeds = new Seeds(settings.seed());
        timeline = new Timeline(queue, settings.shuffleTies() ? seeds.ties() : null, settings.eventBudget());
        trace = new Trace(settings.text() + ", " + adapter.settings());
        network = new Network(settings, timeline, trace);
        host = new Host((ProtocolAdapter<Object>) adapter, seeds, timeline, network, trace, (List<Invariant<Object>>)
                (List<?>) List.copyOf(invariants));
        nodes = new Node[settings.members()];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = new Node(i + 1, seeds.wire(i + 1));
            network.register(nodes[i]);
            host.begin(nodes[i], 0);
        }
    }

    /** Where the member with that number receives messages, in any cluster. */
    public static Address addressOf(int node) {
        return Node.addressOf(node);
    }

    /** The name of a member: {@code node1}, … */
    public String name(int node) {
        return member(node).name();
    }

    /** Where a member receives messages. */
    public Address address(int node) {
        return member(node).address();
    }

    /** The state machine of a member, so that you can query its view. After a crash, the one that crashed. */
    @SuppressWarnings("unchecked") // the adapter made it
    public P node(int node) {
        return (P) member(node).life().protocol();
    }

    /** How many members there are. */
    public int size() {
        return nodes.length;
    }

    /** Whether a member has not crashed. It may be paused, or have left the cluster. */
    public boolean isRunning(int node) {
        return member(node).life().isRunning();
    }

    /**
     * The application of a member calls its protocol. A paused member handles the call at the end of its pause.
     *
     * @param text the call as a trace shows it, such as {@code leave()}
     * @param call makes it, and returns its actions
     * @throws IllegalStateException if {@code node} has crashed
     */
    public void call(int node, String text, Function<P, List<?>> call) {
        P protocol = node(node);
        Life life = running(node);
        life.accept(new Request(life, text, () -> call.apply(protocol)), host);
    }

    /**
     * Delivers a forged message at once, as if {@code from} had sent it. No fault can stop it. Use it to see how a
     * member reacts.
     */
    public void deliver(int from, int to, Object message) {
        network.sent(member(from), member(to), message).happen(host);
    }

    /**
     * Ends a process. It gets no more ticks and timers. Messages to it are lost, also those that waited for the end of
     * a pause. Messages that it has sent still arrive. If it has already crashed, nothing happens.
     */
    public void crash(int node) {
        Node crashed = member(node);
        if (crashed.life().isRunning()) {
            trace.add(new TraceEvent.Crashed(nowMillis(), crashed.name()));
            crashed.life().end(host);
        }
    }

    /**
     * Starts a new process with the same name and address. It knows nothing of the old process, which crashes first if
     * it is still running. Messages that were sent to the old process reach the new one; its timers do not.
     */
    public void restart(int node) {
        crash(node);
        Node restarted = member(node);
        note(restarted, TraceEvent.Noted.RESTART);
        host.begin(restarted, restarted.life().number() + 1);
    }

    /**
     * Pauses a process. Messages and timers for it wait, and it handles them in order after the pause. Of the ticks
     * during the pause, it gets only one. Pausing a paused process can only make the pause longer.
     *
     * @throws IllegalArgumentException if {@code howLong} is negative
     * @throws IllegalStateException if {@code node} has crashed
     */
    public void pause(int node, Duration howLong) {
        long millis = Millis.roundedUp("howLong", howLong);
        Life life = running(node);
        life.pause(nowMillis(), millis, trace);
        timeline.schedule(new PlannedVerb(() -> life.resume(nowMillis(), host)), millis);
    }

    /**
     * Delays every message from or to a member by this extra time, until {@link #heal}.
     *
     * @throws IllegalArgumentException if {@code extra} is negative
     */
    public void slow(int node, Duration extra) {
        Node slowed = member(node);
        network.links().slow(node, extra);
        note(slowed, "slow " + Millis.roundedUp(extra) + " ms");
    }

    /**
     * Loses all messages between these members and the rest, in both directions, until {@link #heal}. Messages that are
     * already on their way still arrive. You can have several partitions at the same time.
     */
    public void partition(Set<Integer> oneSide) {
        BitSet side = new BitSet();
        oneSide.forEach(node -> side.set(member(node).number()));
        network.links().partition(side);
        note(TraceEvent.Noted.PARTITION + side.stream().mapToObj(this::name).collect(Collectors.joining(" ")));
    }

    /** Loses all messages that {@code from} sends to {@code to}, in this direction only, until {@link #heal}. */
    public void cut(int from, int to) {
        note("cut " + name(from) + " -> " + name(to));
        network.links().cut(from, to);
    }

    /** Ends all partitions, cuts and delays, for messages that are sent from now on. */
    public void heal() {
        network.links().heal();
        note(TraceEvent.Noted.HEAL);
    }

    /**
     * Sets the probability that a message is lost, from now on.
     *
     * @throws IllegalArgumentException if it is not between 0 and 1
     */
    public void setLoss(double loss) {
        SimulationSettings.requireProbability("loss", loss);
        network.setLoss(loss);
        note("loss " + loss);
    }

    /**
     * Puts the members into data centres. From now on, messages between them have the latency and the loss of these.
     *
     * @throws IllegalArgumentException if the sites have more or fewer members than the cluster
     */
    public void setSites(Sites sites) {
        if (sites.members() != size()) {
            throw new IllegalArgumentException("the sites have " + sites.members() + " members, not " + size());
        }
        network.setSites(sites);
    }

    /**
     * Plans an action, such as a crash, for that virtual time. It happens before all other events of that millisecond.
     * Actions for the same time happen in the order in which you planned them, even with {@code shuffleTies}.
     *
     * @param when since the start of the run
     * @throws IllegalArgumentException if that time has passed
     */
    public void at(Duration when, Runnable verb) {
        long atMillis = Millis.roundedUp(when);
        if (atMillis < nowMillis()) {
            throw new IllegalArgumentException("it is " + nowMillis() + " ms, too late for " + when);
        }
        timeline.plan(new PlannedVerb(verb), atMillis);
    }

    /**
     * From now on, an endless {@link CausalChain} ends the run with {@link BudgetExhausted}. This is not for a protocol
     * whose messages answer each other for ever, such as a token ring. In return, one timer of each member may set itself
     * again for ever without using up the event budget.
     */
    public void limitChains(CausalChain.Limits limits) {
        host.limitChains(limits);
    }

    /**
     * Lets that much virtual time pass, the events of the last millisecond included.
     *
     * @throws BudgetExhausted if there are more events than the budget allows
     * @throws IllegalArgumentException if {@code virtual} is negative
     * @throws IllegalStateException if an action planned with {@link #at} calls this
     */
    public void runFor(Duration virtual) {
        timeline.runUntil(Millis.sum(nowMillis(), Millis.roundedUp("virtual", virtual)), host);
        trace.lasts(nowMillis());
    }

    /** Virtual milliseconds since the start of the run. */
    public long nowMillis() {
        return timeline.nowMillis();
    }

    /** How many events have happened: ticks, timers, arrivals, ends of pauses, planned actions. */
    public long events() {
        return timeline.events();
    }

    /** What has happened so far. */
    public Trace trace() {
        return trace;
    }

    private Node member(int node) {
        if (node < 1 || node > nodes.length) {
            throw new IllegalArgumentException("no member " + node + ": they are 1 to " + nodes.length);
        }
        return nodes[node - 1];
    }

    private Life running(int node) {
        Life life = member(node).life();
        if (!life.isRunning()) {
            throw new IllegalStateException(name(node) + " has crashed");
        }
        return life;
    }

    private void note(String what) {
        trace.add(new TraceEvent.Noted(nowMillis(), Optional.empty(), what));
    }

    private void note(Node about, String what) {
        trace.add(new TraceEvent.Noted(nowMillis(), Optional.of(about.name()), what));
    }
}
