package gossipkit.tests.swim.harness;

import gossipkit.net.Address;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.ProtocolFactory;
import gossipkit.sim.SettingsText;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.Holdings;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Guard;
import gossipkit.tests.protocol.LoneTrace;
import gossipkit.tests.protocol.PendingTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * One member of the subject, alone with peers that the check plays. Time is virtual: it passes when the check says so,
 * and then the timers that are due run, in order.
 */
public final class SoloMember {

    /** When every member under test is born. */
    public static final Instant BIRTH = Instant.parse("2024-01-01T00:00:00Z");

    private static final ProtocolFactory PLAIN = (id, address, config, random, clock) ->
            Subject.make(MembershipProtocol.class, id, address, config, random, clock);
    private static final String CONSTRUCTOR = "new GossipProtocol(...)";
    private static final int QUIETEN_PERIODS_MAX = 400;

    private final Peer self;
    private final GossipConfig config;
    private final PendingTimers timers = new PendingTimers(() -> Cluster.limits(1, inputs(), config()));
    private final LoneTrace trace;
    private final MembershipProtocol protocol;
    private Supplier<Holdings> holdings = () -> ViewText.of(self().id(), allMembers());
    private Duration now = Duration.ZERO;
    private Optional<Duration> lastTick = Optional.empty();
    private int task = Integer.MAX_VALUE;
    private CrashBlame blame = CrashBlame.STRICT;
    private boolean skippedTimer;
    private long inputs;

    /**
     * @param factory makes it
     * @param constructor what is called then, for a trace
     */
    SoloMember(ProtocolFactory factory, String constructor, Peer self, GossipConfig config, long stream) {
        this.self = self;
        this.config = config;
        this.trace = new LoneTrace(
                self.id().value(),
                stream,
                SettingsText.of(config),
                new SwimWords(),
                address -> Peer.at(address).map(peer -> peer.id().value()));
        SplittableRandom random = new SplittableRandom(Subject.seedFor("member " + stream));
        this.protocol = guarded(
                constructor, () -> factory.create(self.id(), self.address(), config, random, () -> BIRTH.plus(now)));
    }

    /** The member {@code node1} with the default settings. */
    public static SoloMember start() {
        return start(GossipConfig.defaults());
    }

    /** The member {@code node1}. */
    public static SoloMember start(GossipConfig config) {
        return start(config, 0);
    }

    /**
     * The member {@code node1}.
     *
     * @param stream tells random streams apart: with another one, it makes other random choices
     */
    public static SoloMember start(GossipConfig config, long stream) {
        return new SoloMember(PLAIN, CONSTRUCTOR, Peer.number(1), config, stream);
    }

    /** Another member than {@code node1}. */
    public static SoloMember start(Peer self, GossipConfig config) {
        return new SoloMember(PLAIN, CONSTRUCTOR, self, config, 0);
    }

    /** The host calls bootstrap. */
    public Actions bootstrap(List<Address> seeds) {
        return call(
                "bootstrap(" + seeds.size() + (seeds.size() == 1 ? " seed)" : " seeds)"),
                () -> protocol.bootstrap(seeds));
    }

    /** The host calls tick, now. */
    public Actions tick() {
        inputs++;
        lastTick = Optional.of(now);
        return call("tick()", protocol::tick);
    }

    /** A message from that peer arrives, now. */
    public Actions receive(Peer from, GossipMessage message) {
        return receive(from.address(), message);
    }

    /** A message from that address arrives, now. */
    public Actions receive(Address from, GossipMessage message) {
        inputs += 1 + message.updates().size();
        trace.arrives(now, from, message);
        return carryOut("handleMessage(" + Wording.nameOf(message) + ")", () -> protocol.handleMessage(from, message));
    }

    /** The host calls handleTimer with any name, now. */
    public Actions fire(String name) {
        boolean isProbeTimeout = lastTick.map(config.probeTimeout()::plus).equals(Optional.of(now));
        return blame.call(isProbeTimeout ? Tasks.INDIRECT_PROBE : Tasks.SUSPICION, () -> callTimer(name));
    }

    private Actions callTimer(String name) {
        return call("handleTimer(\"" + name + "\")", () -> {
            try {
                List<GossipAction> actions = protocol.handleTimer(name);
                if (actions != null || task >= Tasks.SUSPICION) {
                    return actions;
                }
            } catch (UnsupportedOperationException thrown) {
                if (!Tasks.isLaterTimer(thrown, task)) {
                    throw thrown;
                }
            }
            skippedTimer = true;
            return List.of();
        });
    }

    /**
     * From now on, a timer that stops at the TODO of a later task does nothing. Task 2 schedules a timer, but
     * {@code handleTimer} is written in task 4, and may return null until then.
     */
    public SoloMember forTask(int checked) {
        task = checked;
        return this;
    }

    /** From now on, a crash in the timer at probeTimeout counts against task 5, and in any other against task 4. */
    @API(status = API.Status.INTERNAL)
    public SoloMember with(CrashBlame crashBlame) {
        blame = crashBlame;
        return this;
    }

    /** Whether the check needs the code of that task. */
    public boolean needsTask(int other) {
        return other <= task;
    }

    /** Whether a timer has stopped at such a TODO. */
    public boolean hasSkippedTimer() {
        return skippedTimer;
    }

    /** The host calls updateMetadata, now. */
    public Actions updateMetadata(String key, String value) {
        return call("updateMetadata(" + key + ", " + value + ")", () -> protocol.updateMetadata(key, value));
    }

    /** How many objects it holds; empty where they cannot be counted. */
    public OptionalLong heldObjects() {
        return HeldObjects.of(protocol);
    }

    /** The host calls leave, now. */
    public Actions leave() {
        return call("leave()", protocol::leave);
    }

    /** Time passes; the timers that are due run at their instants, in order. */
    public Actions advance(Duration howLong) {
        List<GossipAction> actions = new ArrayList<>();
        passUntil(now.plus(howLong), timer -> {
            now = timer.due();
            actions.addAll(fire(timer.name()).all());
        });
        return new Actions(actions);
    }

    /** Time passes, for a host that sets the clock for each timer and fires it. */
    public void passUntil(Duration sinceBirth, Consumer<PendingTimers.Timer> host) {
        try {
            timers.runUntil(sinceBirth, host);
        } catch (BudgetExhausted endless) {
            throw Cluster.flood(endless);
        }
        setClock(sinceBirth);
    }

    /** Sets the time since its birth, and runs no timer. */
    public void setClock(Duration sinceBirth) {
        now = sinceBirth;
        trace.lasts(now);
    }

    /** From now on a failure shows that of its state, and not its view alone. */
    public void show(Supplier<Holdings> state) {
        holdings = state;
        Holdings.offer(state);
    }

    /** How many ticks, messages and claims it has got. */
    public long inputs() {
        return inputs;
    }

    /** The timers that it waits for. */
    public PendingTimers timers() {
        return timers;
    }

    /** The next tick: one probeInterval after the last one, once the timers until then have run. */
    public Actions nextTick() {
        Actions before = lastTick.isEmpty()
                ? Actions.NONE
                : advance(lastTick.get().plus(config.probeInterval()).minus(now));
        return before.and(tick());
    }

    /** The next tick; whoever is pinged answers at once. */
    public Actions answeredTick() {
        Actions actions = nextTick();
        for (GossipAction.Send send : actions.sends(Ping.class)) {
            Optional<Peer> pinged = Peer.at(send.to());
            if (pinged.isPresent()) {
                long seq = ((Ping) send.message()).seq();
                actions = actions.and(receive(pinged.get(), pinged.get().ack(seq)));
            }
        }
        return actions;
    }

    /** So many periods in which everybody answers. */
    public Actions answeredTicks(int periods) {
        Actions actions = Actions.NONE;
        for (int period = 0; period < periods; period++) {
            actions = actions.and(answeredTick());
        }
        return actions;
    }

    /** Hears that those peers are ALIVE, at incarnation 0. */
    public Actions learns(List<Peer> peers) {
        return learns(peers, 0);
    }

    /** Hears that those peers are ALIVE, at that incarnation. */
    public Actions learns(List<Peer> peers, long incarnation) {
        return receive(peers.get(0), Peer.sync(Peer.claims(peers, MemberState.ALIVE, incarnation)));
    }

    /** This member, after it has heard that those peers are ALIVE. */
    public SoloMember among(List<Peer> peers) {
        learns(peers);
        return this;
    }

    /** Hears that those peers are ALIVE, and then has periods until all news has been passed on. */
    public SoloMember settledAmong(List<Peer> peers) {
        learns(peers);
        quieten();
        return this;
    }

    /** Periods in which everybody answers, until no news is left. */
    public Actions quieten() {
        return quieten(QUIETEN_PERIODS_MAX);
    }

    /** Periods in which everybody answers, until no news is left, but at most so many. */
    public Actions quieten(int periodsMax) {
        Actions all = Actions.NONE;
        boolean news = true;
        for (int period = 0; period < periodsMax && news; period++) {
            Actions actions = answeredTick();
            news = actions.carryNews();
            all = all.and(actions);
        }
        return all;
    }

    /** How much time has passed since its birth. */
    public Duration now() {
        return now;
    }

    /** What its clock shows. */
    public Instant clock() {
        return BIRTH.plus(now);
    }

    /** Its settings. */
    public GossipConfig config() {
        return config;
    }

    /** Its name and address. */
    public Peer self() {
        return self;
    }

    /** Its state machine, for calls that a check has to make itself. */
    public MembershipProtocol protocol() {
        return protocol;
    }

    /** What it holds of all members. */
    public List<Member> allMembers() {
        return guardedList("allMembers()", protocol::allMembers);
    }

    /** What it holds ALIVE. */
    public List<Member> aliveMembers() {
        return guardedList("aliveMembers()", protocol::aliveMembers);
    }

    /** What it holds of a peer. */
    public Optional<Member> belief(Peer peer) {
        return allMembers().stream()
                .filter(member -> member.id().equals(peer.id()))
                .findFirst();
    }

    /** In which state it holds a peer. */
    public Optional<MemberState> state(Peer peer) {
        return belief(peer).map(Member::state);
    }

    /** Fails a class that does nothing. For a new member, in a check that would otherwise find no fault with it. */
    @API(status = API.Status.INTERNAL)
    public void demandSomeMember() {
        Demands.demand(
                "V2.knows-only-itself", !allMembers().isEmpty(), "node1 ALIVE@0 in allMembers()", "an empty list");
    }

    /** Demands that it holds a peer in that state; {@code what} is put before both values. */
    public void demandState(String rule, String what, Peer peer, MemberState expected) {
        Demands.demandEqual(rule, what, Optional.of(expected), state(peer));
    }

    /** What it claims about itself, or nothing if its view lacks it. */
    public Optional<MemberUpdate> ownClaim() {
        return belief(self).map(Member::toUpdate);
    }

    /** Its incarnation; 0 if its view lacks it. */
    public long incarnation() {
        long own = ownClaim().map(MemberUpdate::incarnation).orElse(0L);
        // Checks add to this number, and none leads a correct member that high.
        Demands.demand(
                "S5.no-other-change",
                own < Long.MAX_VALUE / 4 * 3,
                "an incarnation that only valid claims have raised",
                own);
        return own;
    }

    /** A suspicion that it has to refute. */
    public MemberUpdate accusation() {
        return self.suspect(incarnation());
    }

    /** What it knows a peer to say about itself. */
    public Optional<Map<String, String>> metadata(Peer peer) {
        return guarded("metadata(" + peer + ")", () -> protocol.metadata(peer.id()));
    }

    /** What a query returns. */
    public <T> T ask(String text, Function<MembershipProtocol, T> query) {
        return guarded(text, () -> query.apply(protocol));
    }

    /** Whether a call throws a NullPointerException. */
    public boolean refuses(String text, Consumer<MembershipProtocol> call) {
        trace.called(now, text);
        return guarded(text, () -> gossipkit.tests.Demands.refuses(() -> call.accept(protocol)));
    }

    Actions call(String text, Supplier<List<GossipAction>> call) {
        trace.called(now, text);
        return carryOut(text, call);
    }

    private Actions carryOut(String text, Supplier<List<GossipAction>> call) {
        Actions actions = new Actions(guardedList(text, call));
        timers.add(now, actions.all());
        trace.returned(now, actions.all());
        return actions;
    }

    <T> T guarded(String text, Supplier<T> call) {
        Holdings.offer(holdings);
        return Guard.call(self.id().value(), text, call);
    }

    private <T> List<T> guardedList(String text, Supplier<List<T>> call) {
        Holdings.offer(holdings);
        return Guard.list(self.id().value(), text, call);
    }
}
