package gossipkit.exercise.swim;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** One member of a SWIM cluster. */
public final class GossipProtocol implements MembershipProtocol {

    private static final long MAX_INCARNATION = Long.MAX_VALUE / 2;

    private sealed interface OpenPing {}

    private record Probe(MemberId target, long incarnation) implements OpenPing {}

    private record Relay(Address replyTo, PingReq request) implements OpenPing {}

    private sealed interface Timer {}

    private record AckOverdue(long seq) implements Timer {}

    private record PeriodOver(long seq) implements Timer {}

    private record SuspicionOver(MemberId suspect, long incarnation) implements Timer {}

    private final MemberId selfId;
    private final Address selfAddress;
    private final GossipConfig config;
    private final RandomGenerator random;
    private final InstantSource clock;
    private final Rota rota;
    private final News news = new News();
    private final SequencedMap<MemberId, Member> view = new TreeMap<>();
    /** Members that were DEAD or LEFT when we first heard of them. Nobody else is told about them (M4). */
    private final Set<MemberId> unlisted = new HashSet<>();
    private final Map<Long, OpenPing> openPings = new HashMap<>();
    private final Map<String, Timer> timers = new HashMap<>();
    private long lastSeq;
    private long lastTimer;

    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = Objects.requireNonNull(selfId, "selfId");
        this.selfAddress = Objects.requireNonNull(selfAddress, "selfAddress");
        this.config = Objects.requireNonNull(config, "config");
        this.random = Objects.requireNonNull(random, "random");
        this.clock = Objects.requireNonNull(clock, "clock");
        this.rota = new Rota(random);
        view.put(selfId, new Member(selfId, ALIVE, 0, selfAddress, Map.of(), clock.instant()));
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        var addresses = List.copyOf(seeds);
        var turn = new Turn();
        if (!hasLeft()) {
            addresses.forEach(seed -> turn.send(seed, new SyncRequest(selfId, List.of(self().toUpdate()))));
        }
        return turn.actions;
    }

    @Override
    public List<GossipAction> tick() {
        if (hasLeft()) {
            return List.of();
        }
        forgetTheLongGone();
        var turn = new Turn();
        rota.next().map(view::get).ifPresent(target -> {
            long seq = ping(target, new Probe(target.id(), target.incarnation()), turn);
            turn.schedule(new AckOverdue(seq), config.probeTimeout());
            gossipNews(turn);
        });
        return turn.actions;
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        Objects.requireNonNull(from, "from");
        var turn = new Turn();
        boolean refuted = mergeAll(message.updates(), turn);
        if (refuted) {
            turn.owedOwnClaim.add(from);
        }
        switch (message) {
            case Ping(var seq, var sender, var updates) -> acknowledge(from, seq, sender, turn);
            case PingReq(var seq, var sender, var target, var updates) when target.equals(selfId) ->
                    acknowledge(from, seq, sender, turn);
            case PingReq request -> relay(from, request, turn);
            case Ack(var seq, var sender, var updates) -> accept(seq, sender, turn);
            case SyncRequest(var sender, var updates) -> turn.send(from, syncFor(sender));
            case Gossip gossip -> {}
            case Sync sync -> {}
        }
        if (refuted) {
            turn.piggyback(from, List.of(), Gossip::new);
            announce(config.fanout() - 1, turn);
        }
        return turn.actions;
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        var turn = new Turn();
        switch (timers.remove(Objects.requireNonNull(name, "name"))) {
            case AckOverdue(var seq) when openPings.get(seq) instanceof Probe probe -> askRelays(seq, probe, turn);
            case PeriodOver(var seq) -> giveUp(seq, turn);
            case SuspicionOver(var suspect, var incarnation) -> demote(suspect, incarnation, SUSPECT, DEAD, turn);
            case null, default -> {}
        }
        return turn.actions;
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        var metadata = new TreeMap<>(self().metadata());
        metadata.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
        return publish(ALIVE, metadata);
    }

    @Override
    public List<GossipAction> leave() {
        openPings.values().removeIf(Probe.class::isInstance);
        return publish(LEFT, self().metadata());
    }

    @Override
    public List<Member> aliveMembers() {
        return view.sequencedValues().stream().filter(member -> member.state() == ALIVE).toList();
    }

    @Override
    public List<Member> allMembers() {
        return List.copyOf(view.sequencedValues());
    }

    @Override
    public int clusterSize() {
        return aliveMembers().size();
    }

    @Override
    public boolean isAlive(MemberId id) {
        return find(id).filter(member -> member.state() == ALIVE).isPresent();
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return find(id).map(Member::metadata);
    }

    /** Returns whether a claim about this member had to be refuted. */
    private boolean mergeAll(List<MemberUpdate> claims, Turn turn) {
        long highestWrong = -1;
        for (var claim : claims) {
            if (claim.incarnation() > MAX_INCARNATION) {
                continue;
            }
            if (!claim.id().equals(selfId)) {
                merge(claim, turn);
            } else if (needsRefuting(claim)) {
                highestWrong = Math.max(highestWrong, claim.incarnation());
            }
        }
        if (highestWrong >= 0) {
            changeSelf(self().state(), highestWrong + 1, self().metadata());
        }
        return highestWrong >= 0;
    }

    private boolean needsRefuting(MemberUpdate claim) {
        var own = self().toUpdate();
        return hasLeft() ? claim.supersedes(own) : claim.incarnation() >= own.incarnation() && !claim.equals(own);
    }

    private void merge(MemberUpdate claim, Turn turn) {
        var id = claim.id();
        var old = find(id);
        if (old.isPresent() && !claim.supersedes(old.get().toUpdate())) {
            return;
        }
        var now = new Member(
                id, claim.state(), claim.incarnation(), claim.address(), claim.metadata(), clock.instant());
        view.put(id, now);
        if (old.isEmpty() && !isActive(now)) {
            unlisted.add(id);
            return;
        }
        unlisted.remove(id);
        news.add(id);

        boolean wasActive = old.filter(GossipProtocol::isActive).isPresent();
        if (isActive(now) && !wasActive) {
            rota.add(id);
        } else if (wasActive && !isActive(now)) {
            rota.remove(id);
        }
        var oldState = old.map(Member::state);
        if (!oldState.equals(Optional.of(now.state()))) {
            turn.actions.add(new MembershipChange(id, oldState, now.state()));
        }
        if (now.state() == SUSPECT) {
            var delay = config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * logSize());
            turn.schedule(new SuspicionOver(id, now.incarnation()), delay);
        }
    }

    private void demote(MemberId id, long incarnation, MemberState from, MemberState to, Turn turn) {
        if (view.get(id) instanceof Member member && member.state() == from && member.incarnation() == incarnation) {
            merge(new MemberUpdate(id, to, incarnation, member.address(), member.metadata()), turn);
        }
    }

    private void forgetTheLongGone() {
        var now = clock.instant();
        for (var member : allMembers()) {
            if (!isActive(member) && Duration.between(member.lastUpdate(), now).compareTo(config.deadRetention()) > 0) {
                view.remove(member.id());
                unlisted.remove(member.id());
                news.remove(member.id());
            }
        }
    }

    private long ping(Member target, OpenPing purpose, Turn turn) {
        long seq = ++lastSeq;
        openPings.put(seq, purpose);
        turn.piggyback(target.address(), ifDoubted(target.id()), updates -> new Ping(seq, selfId, updates));
        turn.schedule(new PeriodOver(seq), config.probeInterval());
        return seq;
    }

    private void acknowledge(Address to, long seq, MemberId asker, Turn turn) {
        if (hasLeft()) {
            turn.owedOwnClaim.add(to);
        }
        turn.piggyback(to, ifDoubted(asker), updates -> new Ack(seq, selfId, updates));
    }

    private void relay(Address from, PingReq request, Turn turn) {
        find(request.target())
                .filter(GossipProtocol::isActive)
                .ifPresent(target -> ping(target, new Relay(from, request), turn));
    }

    private void accept(long seq, MemberId sender, Turn turn) {
        switch (openPings.get(seq)) {
            case Probe probe when probe.target().equals(sender) -> openPings.remove(seq);
            case Relay(var replyTo, PingReq(var theirSeq, var asker, var target, var ignored))
                    when target.equals(sender) -> {
                openPings.remove(seq);
                turn.piggyback(replyTo, ifDoubted(asker), updates -> new Ack(theirSeq, target, updates));
            }
            case null, default -> {}
        }
    }

    private void askRelays(long seq, Probe probe, Turn turn) {
        var target = view.get(probe.target());
        if (target == null || !isActive(target) || target.incarnation() != probe.incarnation()) {
            return;
        }
        var relays = pick(config.indirectProbes(), other -> other.state() == ALIVE && !other.equals(target), turn);
        if (relays.isEmpty()) {
            giveUp(seq, turn);
        }
        for (var relay : relays) {
            turn.piggyback(relay, List.of(), updates -> new PingReq(seq, selfId, target.id(), updates));
        }
    }

    private void giveUp(long seq, Turn turn) {
        if (openPings.remove(seq) instanceof Probe(var target, var incarnation)) {
            demote(target, incarnation, ALIVE, SUSPECT, turn);
        }
    }

    private Sync syncFor(MemberId receiver) {
        return new Sync(view.values().stream()
                .filter(member -> member.id().equals(receiver) || !unlisted.contains(member.id()))
                .map(Member::toUpdate)
                .toList());
    }

    private List<GossipAction> publish(MemberState state, Map<String, String> metadata) {
        var turn = new Turn();
        if (!hasLeft()) {
            changeSelf(state, self().incarnation() + 1, metadata);
            announce(config.fanout(), turn);
        }
        return turn.actions;
    }

    private void changeSelf(MemberState state, long incarnation, Map<String, String> metadata) {
        view.put(selfId, new Member(selfId, state, incarnation, selfAddress, metadata, clock.instant()));
        news.add(selfId);
    }

    private void announce(int count, Turn turn) {
        pick(count, GossipProtocol::isActive, turn).forEach(to -> turn.piggyback(to, List.of(selfId), Gossip::new));
    }

    private void gossipNews(Turn turn) {
        if (news.isEmpty()) {
            return;
        }
        for (var to : pick(config.fanout() - 1, GossipProtocol::isActive, turn)) {
            if (!news.isEmpty()) {
                turn.piggyback(to, List.of(), Gossip::new);
            }
        }
    }

    private List<Address> pick(int count, Predicate<Member> eligible, Turn turn) {
        var candidates = view.values().stream()
                .filter(eligible)
                .map(Member::address)
                .filter(turn::maySendTo)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(candidates, random);
        return candidates.subList(0, Math.clamp(count, 0, candidates.size()));
    }

    /** A receiver that is not ALIVE in our view must be told so (T6, T7). */
    private List<MemberId> ifDoubted(MemberId receiver) {
        return find(receiver).filter(member -> member.state() != ALIVE).map(Member::id).stream().toList();
    }

    private Optional<Member> find(MemberId id) {
        return Optional.ofNullable(view.get(Objects.requireNonNull(id, "id")));
    }

    private Member self() {
        return view.get(selfId);
    }

    private boolean hasLeft() {
        return self().state() == LEFT;
    }

    private int logSize() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(rota.size() + (hasLeft() ? 0 : 1));
    }

    private static boolean isActive(Member member) {
        return switch (member.state()) {
            case ALIVE, SUSPECT -> true;
            case DEAD, LEFT -> false;
        };
    }

    /** The actions of one call. Each address gets at most one message (G5). */
    private final class Turn {

        final List<GossipAction> actions = new ArrayList<>();
        final Set<Address> owedOwnClaim = new HashSet<>();
        private final Set<Address> contacted = new HashSet<>();

        boolean maySendTo(Address to) {
            return !to.equals(selfAddress) && !contacted.contains(to);
        }

        void send(Address to, GossipMessage message) {
            if (maySendTo(to)) {
                contacted.add(to);
                actions.add(new Send(to, message));
            }
        }

        void piggyback(Address to, List<MemberId> about, Function<List<MemberUpdate>, GossipMessage> message) {
            if (!maySendTo(to)) {
                return;
            }
            var compulsory = new ArrayList<>(about);
            if (owedOwnClaim.contains(to)) {
                compulsory.addFirst(selfId);
            }
            var subjects = news.take(compulsory, config.maxPiggyback(), 3 * logSize());
            send(to, message.apply(subjects.stream().map(view::get).map(Member::toUpdate).toList()));
        }

        void schedule(Timer timer, Duration delay) {
            var name = "timer-" + ++lastTimer;
            timers.put(name, timer);
            actions.add(new ScheduleTimer(name, delay));
        }
    }
}
