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
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** One member of a SWIM cluster. {@link MembershipProtocol} describes each call. */
public final class GossipProtocol implements MembershipProtocol {

    /** A claim is sent this many times L(n) before it leaves the queue. */
    private static final int RETRANSMIT_MULTIPLIER = 3;

    /** A Ping sent for another member, who expects the Ack under its own seq. */
    private record Relay(MemberId requester, Address requesterAddress, long requesterSeq, MemberId target) {}

    private final MemberId selfId;
    private final Address selfAddress;
    private final GossipConfig config;
    private final RandomGenerator random;
    private final InstantSource clock;

    /** Sorted, because the queries and the probe order go by id. */
    private final TreeMap<MemberId, Member> view = new TreeMap<>();
    /** How often each queued claim was sent. The claim itself is read from the view, so it is never stale. */
    private final Map<MemberId, Integer> news = new LinkedHashMap<>();
    /** Unanswered probes by seq, each with the target's claim at the time of the Ping. */
    private final Map<Long, MemberUpdate> probes = new HashMap<>();
    /** Unanswered Pings for other members, by seq. */
    private final Map<Long, Relay> relays = new HashMap<>();
    /** What each pending timer does. Timers cannot be cancelled, so each task checks that it still applies. */
    private final Map<String, Consumer<List<GossipAction>>> timers = new HashMap<>();

    private MemberId lastProbed;
    private long nextSeq = 1;
    private long nextTimer = 1;

    /**
     * Starts a member that knows only itself: ALIVE at incarnation 0.
     *
     * @param selfId this member's name
     * @param selfAddress where this member receives messages
     * @param config the settings, the same for the whole cluster
     * @param random the only source of randomness
     * @param clock the only clock
     */
    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = selfId;
        this.selfAddress = selfAddress;
        this.config = config;
        this.random = random;
        this.clock = clock;
        // Each member starts after its own id, so that they do not all probe the same target at once.
        this.lastProbed = selfId;
        view.put(selfId, new Member(selfId, MemberState.ALIVE, 0, selfAddress, Map.of(), clock.instant()));
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        Set<Address> distinct = new LinkedHashSet<>(List.copyOf(seeds));
        distinct.remove(selfAddress);
        if (hasLeft()) {
            return List.of();
        }
        return sendToAll(List.copyOf(distinct), new SyncRequest(selfId, List.of(ownClaim())));
    }

    @Override
    public List<GossipAction> tick() {
        if (hasLeft()) {
            return List.of();
        }
        forgetLongGone();
        List<GossipAction> actions = new ArrayList<>();
        nextTarget().ifPresent(target -> startProbe(target, actions));
        return actions;
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        Objects.requireNonNull(from, "from");
        List<GossipAction> actions = new ArrayList<>();
        boolean refuted = false;
        for (MemberUpdate claim : message.updates()) {
            if (claim.id().equals(selfId)) {
                refuted |= refute(claim);
            } else {
                merge(claim, actions);
            }
        }

        if (message instanceof Ping ping) {
            answerPing(from, ping, actions);
        } else if (message instanceof SyncRequest) {
            actions.add(new Send(from, new Sync(view.values().stream().map(Member::toUpdate).toList())));
        } else {
            if (message instanceof PingReq request) {
                relayPing(from, request, actions);
            } else if (message instanceof Ack ack) {
                acceptAck(ack, actions);
            }
            // These messages get no answer that could carry the refutation. If the fanout is used up, it stays queued.
            if (refuted && actions.stream().filter(Send.class::isInstance).count() < config.fanout()) {
                actions.add(new Send(from, new Gossip(List.of(ownClaim()))));
            }
        }
        return actions;
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        List<GossipAction> actions = new ArrayList<>();
        Consumer<List<GossipAction>> task = timers.remove(Objects.requireNonNull(name, "name"));
        if (task != null) {
            task.accept(actions);
        }
        return actions;
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(value, "value");
        if (hasLeft()) {
            return List.of();
        }
        Map<String, String> metadata = new HashMap<>(self().metadata());
        metadata.put(key, value);
        raiseIncarnation(self().incarnation(), MemberState.ALIVE, metadata);
        return announce();
    }

    @Override
    public List<GossipAction> leave() {
        if (hasLeft()) {
            return List.of();
        }
        raiseIncarnation(self().incarnation(), MemberState.LEFT, self().metadata());
        // A member that has left may get no more Acks, so its open probes prove nothing.
        probes.clear();
        return announce();
    }

    @Override
    public List<Member> aliveMembers() {
        return view.values().stream().filter(GossipProtocol::isAlive).toList();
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
        return find(id).filter(GossipProtocol::isAlive).isPresent();
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return find(id).map(Member::metadata);
    }

    // Probing

    private Optional<Member> nextTarget() {
        List<Member> candidates = activeOthers();
        return candidates.stream()
                .filter(member -> member.id().compareTo(lastProbed) > 0)
                .findFirst()
                .or(() -> candidates.stream().findFirst());
    }

    private void startProbe(Member target, List<GossipAction> actions) {
        long seq = nextSeq++;
        lastProbed = target.id();
        probes.put(seq, target.toUpdate());
        actions.add(ping(seq, target));
        actions.add(schedule(config.probeTimeout(), later -> askRelays(seq, later)));
        actions.add(schedule(config.probeInterval(), later -> endProbe(seq, later)));
    }

    private void askRelays(long seq, List<GossipAction> actions) {
        MemberUpdate target = probes.get(seq);
        if (target == null) {
            return;
        }
        List<Member> candidates = activeOthers().stream()
                .filter(member -> isAlive(member) && !member.id().equals(target.id()))
                .toList();
        for (Address relay : pickAddresses(candidates, config.indirectProbes())) {
            actions.add(new Send(relay, new PingReq(seq, selfId, target.id(), piggyback(List.of()))));
        }
    }

    private void endProbe(long seq, List<GossipAction> actions) {
        MemberUpdate target = probes.remove(seq);
        if (target != null) {
            escalate(target, MemberState.SUSPECT, actions);
        }
    }

    private void answerPing(Address from, Ping ping, List<GossipAction> actions) {
        List<MemberUpdate> urgent = new ArrayList<>();
        // Even an outdated accusation shows that the sender lacks our claim, which may have left the queue by now.
        if (hasLeft() || ping.updates().stream().anyMatch(this::accusesSelf)) {
            urgent.add(ownClaim());
        }
        urgent.addAll(accusationOf(ping.from()));
        actions.add(new Send(from, new Ack(ping.seq(), selfId, piggyback(urgent))));
    }

    private void relayPing(Address from, PingReq request, List<GossipAction> actions) {
        Member target = view.get(request.target());
        if (target == null) {
            return;
        }
        long seq = nextSeq++;
        relays.put(seq, new Relay(request.from(), from, request.seq(), target.id()));
        actions.add(ping(seq, target));
        // Without this, each Ping to a crashed target would leave an entry behind.
        actions.add(schedule(config.probeInterval(), later -> relays.remove(seq)));
    }

    private void acceptAck(Ack ack, List<GossipAction> actions) {
        MemberUpdate probed = probes.get(ack.seq());
        if (probed != null && probed.id().equals(ack.from())) {
            probes.remove(ack.seq());
        }
        Relay relay = relays.get(ack.seq());
        if (relay != null && relay.target().equals(ack.from())) {
            relays.remove(ack.seq());
            List<MemberUpdate> urgent = new ArrayList<>(hasLeft() ? List.of(ownClaim()) : List.of());
            urgent.addAll(accusationOf(relay.requester()));
            Ack forwarded = new Ack(relay.requesterSeq(), relay.target(), piggyback(urgent));
            actions.add(new Send(relay.requesterAddress(), forwarded));
        }
    }

    private Send ping(long seq, Member target) {
        return new Send(target.address(), new Ping(seq, selfId, piggyback(accusationOf(target.id()))));
    }

    // Changing the view

    private void merge(MemberUpdate claim, List<GossipAction> actions) {
        Member old = view.get(claim.id());
        if (old != null && !claim.supersedes(old.toUpdate())) {
            return;
        }
        store(claim);
        if (old == null || old.state() != claim.state()) {
            actions.add(new MembershipChange(claim.id(), Optional.ofNullable(old).map(Member::state), claim.state()));
        }
        if (claim.state() == MemberState.SUSPECT) {
            Duration timeout = config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * logSize());
            actions.add(schedule(timeout, later -> escalate(claim, MemberState.DEAD, later)));
        }
    }

    /** Acts only if the claim is still believed: an old timeout says nothing about a newer claim. */
    private void escalate(MemberUpdate claim, MemberState state, List<GossipAction> actions) {
        if (find(claim.id()).map(Member::toUpdate).filter(claim::equals).isPresent()) {
            merge(new MemberUpdate(claim.id(), state, claim.incarnation(), claim.address(), claim.metadata()), actions);
        }
    }

    /** Returns whether the claim about this member had to be refuted. */
    private boolean refute(MemberUpdate claim) {
        if (hasLeft() || !accusesSelf(claim) || claim.incarnation() < self().incarnation()) {
            return false;
        }
        raiseIncarnation(claim.incarnation(), MemberState.ALIVE, self().metadata());
        return true;
    }

    private void raiseIncarnation(long above, MemberState state, Map<String, String> metadata) {
        // An overflow would throw, and no message may cause that.
        long incarnation = above == Long.MAX_VALUE ? above : above + 1;
        store(new MemberUpdate(selfId, state, incarnation, selfAddress, metadata));
    }

    private void store(MemberUpdate claim) {
        MemberId id = claim.id();
        Instant now = clock.instant();
        view.put(id, new Member(id, claim.state(), claim.incarnation(), claim.address(), claim.metadata(), now));
        news.put(id, 0);
    }

    private void forgetLongGone() {
        Instant cutoff = clock.instant().minus(config.deadRetention());
        view.values().removeIf(member -> !isActive(member) && !member.lastUpdate().isAfter(cutoff));
        news.keySet().retainAll(view.keySet());
    }

    // Spreading news

    /** The claims for one message: the urgent ones first, so that news cannot crowd them out, then the least sent. */
    private List<MemberUpdate> piggyback(List<MemberUpdate> urgent) {
        Set<MemberUpdate> ranked = new LinkedHashSet<>(urgent);
        news.keySet().stream()
                .sorted(Comparator.comparing(news::get))
                .forEach(id -> ranked.add(view.get(id).toUpdate()));
        List<MemberUpdate> claims = ranked.stream().limit(config.maxPiggyback()).toList();
        int maxSends = RETRANSMIT_MULTIPLIER * logSize();
        for (MemberUpdate claim : claims) {
            news.computeIfPresent(claim.id(), (id, sends) -> sends + 1 < maxSends ? sends + 1 : null);
        }
        return claims;
    }

    /** Our claim about that member unless it is ALIVE: a member can refute only what it hears. */
    private List<MemberUpdate> accusationOf(MemberId id) {
        return find(id).filter(member -> !isAlive(member)).map(Member::toUpdate).stream().toList();
    }

    private List<GossipAction> announce() {
        return sendToAll(pickAddresses(activeOthers(), config.fanout()), new Gossip(List.of(ownClaim())));
    }

    // Helpers

    private static List<GossipAction> sendToAll(List<Address> receivers, GossipMessage message) {
        return receivers.stream().<GossipAction>map(to -> new Send(to, message)).toList();
    }

    private List<Address> pickAddresses(List<Member> candidates, int count) {
        List<Member> remaining = new ArrayList<>(candidates);
        List<Address> picked = new ArrayList<>();
        while (picked.size() < count && !remaining.isEmpty()) {
            picked.add(remaining.remove(random.nextInt(remaining.size())).address());
        }
        return picked;
    }

    private ScheduleTimer schedule(Duration delay, Consumer<List<GossipAction>> task) {
        String name = "timer-" + nextTimer++;
        timers.put(name, task);
        return new ScheduleTimer(name, delay);
    }

    /** L(n): log2(n + 1) rounded up, which is the number of bits in n. */
    private int logSize() {
        long active = view.values().stream().filter(GossipProtocol::isActive).count();
        return Long.SIZE - Long.numberOfLeadingZeros(active);
    }

    private List<Member> activeOthers() {
        return view.values().stream().filter(member -> isActive(member) && !member.id().equals(selfId)).toList();
    }

    private Optional<Member> find(MemberId id) {
        return Optional.ofNullable(view.get(Objects.requireNonNull(id, "id")));
    }

    private Member self() {
        return view.get(selfId);
    }

    private MemberUpdate ownClaim() {
        return self().toUpdate();
    }

    private boolean hasLeft() {
        return self().state() == MemberState.LEFT;
    }

    private boolean accusesSelf(MemberUpdate claim) {
        return claim.id().equals(selfId) && claim.state() != MemberState.ALIVE;
    }

    private static boolean isAlive(Member member) {
        return member.state() == MemberState.ALIVE;
    }

    private static boolean isActive(Member member) {
        return isAlive(member) || member.state() == MemberState.SUSPECT;
    }
}
