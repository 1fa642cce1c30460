package gossipkit.sim;

import gossipkit.net.Address;
import gossipkit.swim.AdvancedGossipConfig;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.util.Arrays;
import java.util.List;

/**
 * A {@link Cluster} of SWIM members. Each gets a tick in every probe interval, whether or not it has joined, and not all
 * at the same moment.
 *
 * <pre>{@code
 * Simulation cluster = new Simulation(GossipProtocol::new, SimulationSettings.of(5, 1), List.of());
 * cluster.joinAll();
 * cluster.runFor(Duration.ofSeconds(10));
 * cluster.crash(3);
 * cluster.runFor(Duration.ofSeconds(30));
 * }</pre>
 */
public final class Simulation extends Cluster<MembershipProtocol> {

    /**
     * @param factory makes a protocol for each member, and again after each restart
     * @param settings the settings of the run, and a {@link GossipConfig} in them, if the members do not use the
     *     defaults
     * @param invariants conditions to check after every call of a protocol, in this order; make new ones for each run
     * @throws ProtocolCrash if a protocol cannot be made
     */
    public Simulation(
            ProtocolFactory factory,
            SimulationSettings settings,
            List<? extends Invariant<MembershipProtocol>> invariants) {
        this(SwimAdapter.of(factory, configOf(settings)), settings, invariants, new EventQueue());
    }

    Simulation(
            SwimAdapter adapter,
            SimulationSettings settings,
            List<? extends Invariant<MembershipProtocol>> invariants,
            Agenda queue) {
        super(adapter, settings, invariants, queue);
    }

    private Simulation(
            Schedule schedule,
            SwimAdapter adapter,
            SimulationSettings settings,
            List<? extends Invariant<MembershipProtocol>> invariants) {
        super(schedule, adapter, settings, invariants);
    }

    /**
     * A simulation of advanced members. Their host calls {@code autoTune()} just before each tick, and takes the time
     * until the next tick from {@code config()}. It calls {@code antiEntropySync()} once per {@code
     * antiEntropyInterval}, but not for all members at the same moment.
     *
     * @param config the settings of the protocol, in place of those in {@code settings}
     */
    public static Simulation advanced(
            AdvancedProtocolFactory factory,
            AdvancedGossipConfig config,
            SimulationSettings settings,
            List<? extends Invariant<MembershipProtocol>> invariants) {
        return new Simulation(SwimAdapter.advanced(factory, config), settings, invariants, new EventQueue());
    }

    /**
     * A simulation in which a schedule decides whether and when each message arrives. It ignores latency, loss and
     * duplication in the settings. Use it in a {@link ScheduleSearch}.
     */
    public static Simulation by(
            Schedule schedule,
            ProtocolFactory factory,
            SimulationSettings settings,
            List<? extends Invariant<MembershipProtocol>> invariants) {
        return new Simulation(schedule, SwimAdapter.of(factory, configOf(settings)), settings, invariants);
    }

    /** The settings of the members: the defaults, unless there are others in these settings. */
    public static GossipConfig configOf(SimulationSettings settings) {
        return settings.config().map(GossipConfig.class::cast).orElseGet(GossipConfig::defaults);
    }

    /** The name of a member, as the protocol has it. */
    public MemberId id(int node) {
        return new MemberId(name(node));
    }

    /**
     * Calls {@code bootstrap} with the addresses of the given seeds. A paused member handles this and every other call
     * at the end of its pause.
     *
     * @throws IllegalStateException if {@code node} has crashed
     */
    public void join(int node, int... seeds) {
        List<Address> addresses = Arrays.stream(seeds).mapToObj(this::address).toList();
        call(node, "bootstrap(" + addresses + ")", member -> member.bootstrap(addresses));
    }

    /**
     * Every member except the first joins, with the first as its seed.
     *
     * @throws IllegalStateException if one of them has crashed
     */
    public void joinAll() {
        for (int node = 2; node <= size(); node++) {
            join(node, 1);
        }
    }

    /**
     * Calls {@code updateMetadata}.
     *
     * @throws IllegalStateException if {@code node} has crashed
     */
    public void updateMetadata(int node, String key, String value) {
        String text = "updateMetadata(\"" + key + "\", \"" + value + "\")";
        call(node, text, member -> member.updateMetadata(key, value));
    }

    /**
     * Calls {@code leave}. The process keeps running until you call {@link #crash}.
     *
     * @throws IllegalStateException if {@code node} has crashed
     */
    public void leave(int node) {
        call(node, TraceEvent.Called.LEAVE, MembershipProtocol::leave);
    }
}
