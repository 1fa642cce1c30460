package gossipkit.sim;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * One SWIM member, {@code node1}, with a clock, ticks and timers. Your test plays all other members: nobody gets what
 * this one sends, and nobody answers unless you do.
 *
 * <pre>{@code
 * LoneMember node1 = new LoneMember(GossipProtocol::new);
 * node1.hear(2, ALIVE, 0);
 * node1.runFor(Duration.ofSeconds(2));
 * assertThat(node1.viewOf(2).state()).isEqualTo(SUSPECT);
 * }</pre>
 */
public final class LoneMember {

    private static final int SELF = 1;
    private static final int INFORMANT = 2;
    private static final long SEED = 1;
    /** Ends a run in which timers without delay start each other for ever. */
    private static final long EVENT_BUDGET = 1_000_000;

    private final Timeline timeline = new Timeline(new EventQueue(), null, EVENT_BUDGET);
    private final List<GossipAction> actionsOfRun = new ArrayList<>();
    private final MembershipProtocol protocol;
    private final Duration probeInterval;

    /** A member with {@link GossipConfig#defaults()}. */
    public LoneMember(ProtocolFactory factory) {
        this(factory, GossipConfig.defaults());
    }

    /** A member that knows only itself. Its first tick comes after one {@code probeInterval}. */
    public LoneMember(ProtocolFactory factory, GossipConfig config) {
        protocol = factory.create(id(SELF), address(SELF), config, new Seeds(SEED).protocol(SELF, 0), timeline.clock());
        probeInterval = config.probeInterval();
        schedule(probeInterval, this::tick);
    }

    /** The name of the member with that number: {@code node1}, … */
    public static MemberId id(int node) {
        return new MemberId(Node.nameOf(node));
    }

    /** Where the member with that number receives messages. */
    public static Address address(int node) {
        return Node.addressOf(node);
    }

    /** A claim about the member with that number, without metadata. */
    public static MemberUpdate claim(int node, MemberState state, long incarnation) {
        return new MemberUpdate(id(node), state, incarnation, address(node), Map.of());
    }

    /** Delivers a Gossip from {@code node2} with that {@link #claim}. */
    public Reaction hear(int node, MemberState state, long incarnation) {
        return receive(INFORMANT, new Gossip(List.of(claim(node, state, incarnation))));
    }

    /** Delivers a message from the address of the member with that number. */
    public Reaction receive(int from, GossipMessage message) {
        return call(member -> member.handleMessage(address(from), message));
    }

    /** Makes any call, such as {@code MembershipProtocol::leave}, and starts the timers that it asks for. */
    public Reaction call(Function<MembershipProtocol, List<GossipAction>> call) {
        Reaction reaction = new Reaction(call.apply(protocol));
        for (ScheduleTimer timer : reaction.actions(ScheduleTimer.class)) {
            schedule(timer.delay(), member -> member.handleTimer(timer.name()));
        }
        return reaction;
    }

    /**
     * Lets that much time pass, with all ticks and timers up to and including its last millisecond. Those of the same
     * millisecond come in the order in which they were scheduled.
     *
     * @return what all these calls returned
     * @throws BudgetExhausted if this member has had a million ticks and timers
     * @throws IllegalArgumentException if {@code time} is negative
     */
    public Reaction runFor(Duration time) {
        actionsOfRun.clear();
        timeline.runUntil(Millis.sum(timeline.nowMillis(), Millis.roundedUp("time", time)), null);
        return new Reaction(actionsOfRun);
    }

    /**
     * What this member believes about the member with that number.
     *
     * @throws NoSuchElementException if {@code allMembers()} does not list it
     */
    public Member viewOf(int node) {
        return protocol.allMembers().stream()
                .filter(member -> member.id().equals(id(node)))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("allMembers() does not list " + id(node)));
    }

    /** The state machine, for its queries. Make other calls with {@link #call}, or their timers never fire. */
    public MembershipProtocol protocol() {
        return protocol;
    }

    private List<GossipAction> tick(MembershipProtocol member) {
        schedule(probeInterval, this::tick);
        return member.tick();
    }

    private void schedule(Duration delay, Function<MembershipProtocol, List<GossipAction>> due) {
        Event event = new Event() {
            @Override
            void happen(Host none) {
                actionsOfRun.addAll(call(due).actions());
            }
        };
        timeline.schedule(event, Millis.roundedUp(delay));
    }
}
