package gossipkit.exercise.swim;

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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A right implementation that says as little as the rules allow, as late as they allow.
 *
 * <ul>
 *   <li>A Ping or a Gossip of a tick carries one queued update. All other messages carry compulsory copies only.
 *   <li>The oldest news goes first, until it has reached its count. It is retired when it is next in turn, by the n of
 *       that time: so it is news again if the cluster has grown meanwhile (see {@link NewsQueue}).
 *   <li>Each tick ends the probe of the tick before it. Until then an Ack counts, however late it is.
 *   <li>A relay serves until the second tick after the request.
 *   <li>A newcomer waits for the next pass.
 *   <li>The timer of a suspicion also ends a later suspicion at the same incarnation, of a member that was forgotten
 *       and came back.
 *   <li>If a claim about it seems to come from its own address, that address takes a place of the fanout.
 *   <li>From its first tick on, a timer that does nothing sets itself again for ever.
 * </ul>
 */
public final class GossipProtocol implements MembershipProtocol {

    private static final long INCARNATION_MAX = Long.MAX_VALUE / 2;

    private record Probe(long seq, MemberUpdate target) {}

    private record Relay(Address requester, PingReq request, long tick) {}

    private final MemberId selfId;
    private final GossipConfig config;
    private final RandomGenerator random;
    private final InstantSource clock;

    private final Map<MemberId, Member> view = new TreeMap<>();
    private final Set<MemberId> deadStrangers = new TreeSet<>();
    private final NewsQueue queue = new NewsQueue();
    private final List<MemberId> pass = new ArrayList<>();
    private final Map<Long, Relay> relays = new HashMap<>();
    private final Map<String, Runnable> timers = new HashMap<>();
    private final List<GossipAction> actions = new ArrayList<>();

    private Probe probe;
    private int clusterSize = 1;
    private long ticks;
    private long numbers;

    /** Where the claim came from that the running call refutes, or null. */
    private Address accuser;

    /** A member that knows only itself. */
    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = selfId;
        this.config = config;
        this.random = random;
        this.clock = clock;
        hold(new MemberUpdate(selfId, MemberState.ALIVE, 0, selfAddress, Map.of()));
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        for (Address seed : List.copyOf(seeds)) {
            if (!hasLeft() && isOpen(seed)) {
                actions.add(new Send(seed, new SyncRequest(selfId, List.of(self().toUpdate()))));
            }
        }
        return finish();
    }

    @Override
    public List<GossipAction> tick() {
        if (hasLeft()) {
            return finish();
        }
        if (ticks++ == 0) {
            idle();
        }
        relays.values().removeIf(relay -> relay.tick() + 2 <= ticks);
        forgetTheDead();
        endProbe();
        if (pass.isEmpty()) {
            choose(clusterSize, member -> true).forEach(member -> pass.add(member.id()));
        }
        if (!pass.isEmpty()) {
            probe(view.get(pass.remove(0)));
            spread();
        }
        return finish();
    }

    private void idle() {
        schedule(config.probeInterval(), this::idle);
    }

    private void forgetTheDead() {
        for (Member member : allMembers()) {
            Duration age = Duration.between(member.lastUpdate(), clock.instant());
            if (!isActive(member) && age.compareTo(config.deadRetention()) > 0) {
                view.remove(member.id());
                deadStrangers.remove(member.id());
                queue.remove(member.id());
            }
        }
    }

    private void probe(Member target) {
        Probe opened = new Probe(++numbers, target.toUpdate());
        probe = opened;
        Set<MemberId> carried = compulsory(target.address(), target.id());
        queue.next(sendsMax()).ifPresent(carried::add);
        actions.add(new Send(target.address(), new Ping(opened.seq(), selfId, updates(carried))));
        schedule(config.probeTimeout(), () -> askRelays(opened));
    }

    private void spread() {
        for (Member receiver : choose(config.fanout() - 1, member -> isOpen(member.address()))) {
            queue.next(sendsMax())
                    .ifPresent(id -> actions.add(new Send(receiver.address(), new Gossip(updates(Set.of(id))))));
        }
    }

    private void askRelays(Probe timedOut) {
        MemberId id = timedOut.target().id();
        Member target = view.get(id);
        if (probe != timedOut || !isActive(target) || target.incarnation() != timedOut.target().incarnation()) {
            return;
        }
        List<Member> chosen =
                choose(config.indirectProbes(), member -> member.state() == MemberState.ALIVE && member != target);
        chosen.forEach(
                relay -> actions.add(new Send(relay.address(), new PingReq(timedOut.seq(), selfId, id, List.of()))));
        if (chosen.isEmpty()) {
            endProbe();
        }
    }

    private void endProbe() {
        if (probe != null) {
            advance(probe.target(), MemberState.ALIVE, MemberState.SUSPECT);
            probe = null;
        }
    }

    /** Changes the state of a member that is still in that state, at the incarnation of that claim. */
    private void advance(MemberUpdate claim, MemberState from, MemberState to) {
        Member held = view.get(claim.id());
        if (held != null && held.state() == from && held.incarnation() == claim.incarnation()) {
            merge(new MemberUpdate(held.id(), to, held.incarnation(), held.address(), held.metadata()));
        }
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        Objects.requireNonNull(from, "from");
        long highest = -1;
        for (MemberUpdate claim : message.updates()) {
            if (claim.incarnation() <= INCARNATION_MAX && !claim.id().equals(selfId)) {
                merge(claim);
            } else if (claim.incarnation() <= INCARNATION_MAX && isWrong(claim)) {
                highest = Math.max(highest, claim.incarnation());
            }
        }
        if (highest >= 0) {
            accuser = from;
            renew(self().state(), highest + 1, self().metadata());
        }
        answer(from, message);
        if (highest >= 0) {
            tellOwnClaim(from);
            announce(config.fanout() - 1);
        }
        return finish();
    }

    private boolean isWrong(MemberUpdate claim) {
        MemberUpdate own = self().toUpdate();
        return hasLeft() ? claim.supersedes(own) : claim.incarnation() >= own.incarnation() && !claim.equals(own);
    }

    private void merge(MemberUpdate claim) {
        Member before = view.get(claim.id());
        if (before != null && !claim.supersedes(before.toUpdate())) {
            return;
        }
        Member after = hold(claim);
        clusterSize += (isActive(after) ? 1 : 0) - (isActive(before) ? 1 : 0);
        if (before == null && !isActive(after)) {
            deadStrangers.add(claim.id());
            return;
        }
        deadStrangers.remove(claim.id());
        queue.add(claim.id());
        if (before == null || before.state() != after.state()) {
            actions.add(new MembershipChange(claim.id(), Optional.ofNullable(before).map(Member::state), after.state()));
        }
        if (!isActive(after)) {
            pass.remove(claim.id());
        } else if (after.state() == MemberState.SUSPECT) {
            schedule(
                    config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * sizeFactor()),
                    () -> advance(claim, MemberState.SUSPECT, MemberState.DEAD));
        }
    }

    private void answer(Address from, GossipMessage message) {
        if (message instanceof Ping ping) {
            acknowledge(from, ping.from(), ping.seq(), selfId);
        } else if (message instanceof PingReq request && request.target().equals(selfId)) {
            acknowledge(from, request.from(), request.seq(), selfId);
        } else if (message instanceof PingReq request && !hasLeft() && isActive(view.get(request.target()))) {
            Address target = view.get(request.target()).address();
            relays.put(++numbers, new Relay(from, request, ticks));
            actions.add(new Send(target, new Ping(numbers, selfId, updates(compulsory(target, request.target())))));
        } else if (message instanceof Ack ack) {
            take(ack);
        } else if (message instanceof SyncRequest request && isOpen(from)) {
            actions.add(new Send(from, new Sync(viewFor(request.from()))));
        }
    }

    private void take(Ack ack) {
        if (probe != null && probe.seq() == ack.seq() && probe.target().id().equals(ack.from())) {
            probe = null;
        }
        Relay relay = relays.get(ack.seq());
        if (relay != null && relay.request().target().equals(ack.from())) {
            relays.remove(ack.seq());
            acknowledge(relay.requester(), relay.request().from(), relay.request().seq(), ack.from());
        }
    }

    private void acknowledge(Address to, MemberId asker, long seq, MemberId pinged) {
        if (isOpen(to)) {
            actions.add(new Send(to, new Ack(seq, pinged, updates(compulsory(to, asker)))));
        }
    }

    private List<MemberUpdate> viewFor(MemberId asker) {
        return view.values().stream()
                .filter(member -> !deadStrangers.contains(member.id()) || member.id().equals(asker))
                .map(Member::toUpdate)
                .toList();
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        Runnable task = timers.remove(Objects.requireNonNull(name, "name"));
        if (task != null) {
            task.run();
        }
        return finish();
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        Map<String, String> metadata = new TreeMap<>(self().metadata());
        metadata.put(Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
        if (!hasLeft()) {
            renew(MemberState.ALIVE, self().incarnation() + 1, metadata);
            announce(config.fanout());
        }
        return finish();
    }

    @Override
    public List<GossipAction> leave() {
        if (!hasLeft()) {
            probe = null;
            relays.clear();
            renew(MemberState.LEFT, self().incarnation() + 1, self().metadata());
            announce(config.fanout());
        }
        return finish();
    }

    private void renew(MemberState state, long incarnation, Map<String, String> metadata) {
        hold(new MemberUpdate(selfId, state, incarnation, self().address(), metadata));
        queue.add(selfId);
    }

    private void announce(int receivers) {
        choose(receivers, member -> isOpen(member.address())).forEach(member -> tellOwnClaim(member.address()));
    }

    private void tellOwnClaim(Address to) {
        if (isOpen(to)) {
            actions.add(new Send(to, new Gossip(updates(Set.of(selfId)))));
        }
    }

    /** Whom a message has to speak of: this member first (S2, L2), then its receiver (T6, T7). */
    private Set<MemberId> compulsory(Address to, MemberId receiver) {
        Set<MemberId> ids = new LinkedHashSet<>();
        if (hasLeft() || to.equals(accuser)) {
            ids.add(selfId);
        }
        if (view.containsKey(receiver) && view.get(receiver).state() != MemberState.ALIVE) {
            ids.add(receiver);
        }
        return ids;
    }

    private List<MemberUpdate> updates(Set<MemberId> ids) {
        List<MemberId> fitting = ids.stream().limit(config.maxPiggyback()).toList();
        fitting.forEach(queue::countSend);
        return fitting.stream().map(id -> view.get(id).toUpdate()).toList();
    }

    private List<Member> choose(int count, Predicate<Member> wanted) {
        List<Member> candidates = new ArrayList<>(view.values());
        candidates.removeIf(member -> member.id().equals(selfId) || !isActive(member) || !wanted.test(member));
        int chosen = Math.min(count, candidates.size());
        for (int place = 0; place < chosen; place++) {
            Collections.swap(candidates, place, random.nextInt(place, candidates.size()));
        }
        return candidates.subList(0, chosen);
    }

    /** G5: whether the running call may still send to that address. */
    private boolean isOpen(Address address) {
        return !address.equals(self().address())
                && actions.stream().noneMatch(action -> action instanceof Send send && send.to().equals(address));
    }

    private void schedule(Duration delay, Runnable task) {
        String name = Long.toString(++numbers);
        timers.put(name, task);
        actions.add(new ScheduleTimer(name, delay));
    }

    private List<GossipAction> finish() {
        List<GossipAction> result = List.copyOf(actions);
        actions.clear();
        accuser = null;
        return result;
    }

    private Member hold(MemberUpdate claim) {
        Member member = new Member(
                claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), clock.instant());
        view.put(member.id(), member);
        return member;
    }

    private Member self() {
        return view.get(selfId);
    }

    private boolean hasLeft() {
        return self().state() == MemberState.LEFT;
    }

    private static boolean isActive(Member member) {
        return member != null && member.state().compareTo(MemberState.DEAD) < 0;
    }

    private int sendsMax() {
        return 3 * sizeFactor();
    }

    private int sizeFactor() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(clusterSize);
    }

    @Override
    public List<Member> aliveMembers() {
        return view.values().stream().filter(member -> member.state() == MemberState.ALIVE).toList();
    }

    @Override
    public List<Member> allMembers() {
        return List.copyOf(view.values());
    }

    @Override
    public int clusterSize() {
        return aliveMembers().size();
    }

    @Override
    public boolean isAlive(MemberId id) {
        return view.containsKey(id) && view.get(id).state() == MemberState.ALIVE;
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return Optional.ofNullable(view.get(id)).map(Member::metadata);
    }
}
