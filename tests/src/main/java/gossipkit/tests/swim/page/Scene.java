package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Circumstance.DUPLICATES;
import static gossipkit.tests.swim.page.Circumstance.METADATA;
import static gossipkit.tests.swim.page.Circumstance.NAMES;
import static gossipkit.tests.swim.page.Circumstance.OPEN_PROBE;
import static gossipkit.tests.swim.page.Circumstance.REFUTATION;
import static gossipkit.tests.swim.page.Circumstance.TICKS;
import static gossipkit.tests.swim.page.Steps.MOMENT;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.CheckStep;
import gossipkit.tests.protocol.PendingTimers;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.CrashBlame;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Tasks;
import gossipkit.tests.swim.page.SceneLog.Cause;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The host of node1 in one run of a property. It lets the {@link Company} speak before each step, and during each wait.
 * A step returns neither the answers to the company nor the reports about it, so a property need not know of it.
 */
final class Scene {

    /** The company answers a Ping at the last moment before probeTimeout, so that the Ping is open for long. */
    private record SlowAck(Duration due, Pinged ping) {}

    final SoloMember member;
    final SceneLog log = new SceneLog();
    final Peer node2;
    final Peer node3;
    final Peer node4;
    /** How many members node1 has begun among, itself included. */
    final int members;

    private final Variation variation;
    private final CrashBlame blame;
    private final boolean hasDashes;
    private final Company company = new Company(this);
    private final Deque<SlowAck> slowAcks = new ArrayDeque<>();
    private final List<GossipAction> ofStep = new ArrayList<>();
    private final Set<MemberUpdate> toldToCompany = new HashSet<>();
    private Set<Circumstance> circumstances;
    private BiConsumer<Optional<GossipMessage>, Actions> watcher = (message, actions) -> {};
    private Optional<Duration> lastTick = Optional.empty();
    private Optional<Pinged> lastProbe = Optional.empty();
    private Cause cause = Cause.PROPERTY;
    private boolean joinsSteps;
    private boolean usesCarrier;
    private boolean usesPast;

    /** A timer that stops at the TODO of a later task does nothing. */
    Scene(int task, GossipConfig config, int members, Variation variation, CrashBlame blame) {
        this.members = members;
        this.variation = variation;
        this.blame = blame;
        this.circumstances = variation.company();
        this.hasDashes = has(NAMES);
        this.node2 = peer(2);
        this.node3 = peer(3);
        this.node4 = peer(4);
        this.member = SoloMember.start(config).forTask(task).with(blame);
        if (members > 1) {
            member.learns(peers(2, members));
        }
        if (has(REFUTATION)) {
            aside(() -> handle(node2, Peer.gossip(member.accusation())));
        }
        if (has(METADATA)) {
            aside(() -> watched(member.updateMetadata("rack", "7")));
        }
    }

    /** Whether another kind of message would change the run so far. */
    boolean usesCarrier() {
        return usesCarrier;
    }

    /** Whether another past would change the run so far. */
    boolean usesPast() {
        return usesPast;
    }

    /** One more member, the next by number. It has each {@link Past} in turn, so the property must hold for all. */
    Peer memberWithPast() {
        usesPast = true;
        Peer peer = peer(members + 1);
        variation.past().giveTo(peer, this);
        return peer;
    }

    boolean has(Circumstance circumstance) {
        return circumstances.contains(circumstance);
    }

    boolean isQuiet() {
        return circumstances.isEmpty();
    }

    /** Whether node1 has sent that claim in a call that the company has caused. */
    boolean hasToldCompany(MemberUpdate claim) {
        return toldToCompany.contains(claim);
    }

    /** The company falls silent, because endless news may keep a claim waiting in a correct queue. */
    void dismissCompany() {
        circumstances = Set.of();
    }

    /** From now on, passes on what each call returns, and the message that it has handled. The company's count too. */
    void watch(BiConsumer<Optional<GossipMessage>, Actions> newWatcher) {
        watcher = newWatcher;
    }

    Peer peer(int number) {
        return hasDashes ? Peer.withDash(number) : Peer.number(number);
    }

    List<Peer> peers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(this::peer).toList();
    }

    /** node2, or else node3. */
    Peer otherThan(Peer peer) {
        return peer.id().equals(node2.id()) ? node3 : node2;
    }

    /** A message from node2 brings those claims. It is of each kind in turn, so the property must hold for all. */
    Actions hear(MemberUpdate... claims) {
        return hearFrom(node2, claims);
    }

    Actions hearFrom(Peer sender, MemberUpdate... claims) {
        usesCarrier = true;
        return variation.carrier().send(this, sender, claims).answer();
    }

    /** A Gossip from node2 brings claims that only prepare what the property is about. */
    void setUp(MemberUpdate... claims) {
        receive(node2, Peer.gossip(claims));
    }

    Actions receive(Peer sender, GossipMessage message) {
        return step(() -> {
            if (has(OPEN_PROBE) && lastTick.isEmpty()) {
                aside(this::callTick);
            }
            interlude();
            deliver(sender, message);
        });
    }

    /** The host calls bootstrap, updateMetadata or leave. */
    Actions call(Function<SoloMember, Actions> call) {
        return step(() -> {
            interlude();
            keep(watched(call.apply(member)));
        });
    }

    Actions pass(Duration time) {
        return step(() -> {
            Duration end = member.now().plus(time);
            runUntil(member.now().plusMillis(time.toMillis() / 3));
            interlude();
            runUntil(end);
        });
    }

    /** Time passes until the next tick is due. */
    Actions untilTick() {
        return pass(tickDue(Duration.ZERO).minus(member.now()));
    }

    /** The host calls tick, now. */
    Actions tick() {
        return step(() -> keep(callTick()));
    }

    Actions nextTick() {
        return asOneStep(() -> untilTick().and(tick()));
    }

    /** The target answers that Ping, before the company speaks again. */
    Actions answer(Pinged ping) {
        return step(() -> deliver(ping.target(), ping.ack()));
    }

    /** The next tick; whoever is pinged answers at once. */
    Actions answeredTick() {
        return asOneStep(() -> {
            Actions actions = nextTick();
            return causedBy(
                    Cause.ROUTINE, () -> Pinged.all(actions).map(this::answer).reduce(actions, Actions::and));
        });
    }

    /** The company speaks only in the last of these periods. */
    void answeredTicks(int periods) {
        Set<Circumstance> all = circumstances;
        for (int period = 1; period <= periods; period++) {
            circumstances = period == periods ? all : Set.of();
            answeredTick();
        }
        sumUp();
    }

    /** The next assertion is about many steps as a whole, so its failure blames none of their calls. */
    void sumUp() {
        log.beginStep();
    }

    /** Takes several steps whose actions the property judges together, so that a failure marks the calls of all. */
    Actions asOneStep(Supplier<Actions> steps) {
        if (joinsSteps) {
            return steps.get();
        }
        log.beginStep();
        joinsSteps = true;
        try {
            return steps.get();
        } finally {
            joinsSteps = false;
        }
    }

    private Actions causedBy(Cause other, Supplier<Actions> call) {
        Cause outer = cause;
        cause = other;
        try {
            return call.get();
        } finally {
            cause = outer;
        }
    }

    private Actions step(Runnable calls) {
        if (!joinsSteps) {
            log.beginStep();
        }
        ofStep.clear();
        calls.run();
        ofStep.removeIf(action -> action instanceof MembershipChange change && Company.isExtra(change.member()));
        return new Actions(ofStep);
    }

    private void deliver(Peer sender, GossipMessage message) {
        GossipMessage full = company.amongClaims(message);
        keep(handle(sender, full));
        // Of a request that comes twice, a relay may serve only the copy.
        if (has(DUPLICATES) && !(message instanceof PingReq)) {
            aside(() -> handle(sender, full));
        }
    }

    private void interlude() {
        company.interlude(lastProbe).forEach(delivery -> aside(() -> handle(delivery.sender(), delivery.message())));
    }

    /** A call that the company causes. It may end at a TODO, which only that task's properties hold against it. */
    private void aside(Supplier<Actions> call) {
        Actions actions = causedBy(Cause.COMPANY, () -> Actions.ifWritten(call));
        Duration due = member.now().plus(member.config().probeTimeout()).minus(MOMENT);
        Pinged.all(actions).forEach(ping -> slowAcks.add(new SlowAck(due, ping)));
        actions.sends().forEach(send -> toldToCompany.addAll(send.message().updates()));
        ofStep.addAll(actions.changes());
    }

    /** Runs the timers up to the end, and what the company does before the end. */
    private void runUntil(Duration end) {
        while (true) {
            Duration tick = has(TICKS) ? tickDue(MOMENT) : end;
            Duration ack = slowAcks.isEmpty() ? end : slowAcks.peek().due();
            Duration next = min(end, min(tick, ack));
            member.passUntil(next, this::fire);
            if (next.equals(end)) {
                return;
            } else if (next.equals(ack)) {
                Pinged ping = slowAcks.remove().ping();
                aside(() -> handle(ping.target(), ping.ack()));
            } else {
                aside(this::callTick);
            }
        }
    }

    /** One period after the last tick, but not in the past. The first tick comes after that delay. */
    private Duration tickDue(Duration delayOfFirst) {
        Duration due = lastTick.map(member.config().probeInterval()::plus)
                .orElse(member.now().plus(delayOfFirst));
        return due.compareTo(member.now()) < 0 ? member.now() : due;
    }

    private void fire(PendingTimers.Timer timer) {
        member.setClock(timer.due());
        keep(causedBy(Cause.ROUTINE, () -> watched(member.fire(timer.name()))));
    }

    private Actions callTick() {
        lastTick = Optional.of(member.now());
        Actions actions = watched(member.tick());
        lastProbe = Pinged.all(actions).findFirst();
        return actions;
    }

    private Actions handle(Peer sender, GossipMessage message) {
        return watched(Optional.of(message), blame.call(taskOf(message), () -> member.receive(sender, message)));
    }

    private int taskOf(GossipMessage message) {
        return switch (message) {
            case Gossip _, Sync _, SyncRequest _ -> 1;
            case Ack ack when lastProbe.map(Pinged::seq).equals(Optional.of(ack.seq())) -> Tasks.SUSPICION;
            case Ping _, PingReq _, Ack _ -> Tasks.PING_ACK;
        };
    }

    private Actions watched(Actions actions) {
        return watched(Optional.empty(), actions);
    }

    private Actions watched(Optional<GossipMessage> message, Actions actions) {
        log.add(cause, message, actions);
        CheckStep.lastCall().judge(() -> watcher.accept(message, actions));
        return actions;
    }

    private void keep(Actions actions) {
        ofStep.addAll(actions.all());
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
