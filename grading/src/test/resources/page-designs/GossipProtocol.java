package gossipkit.exercise.swim;

import static gossipkit.swim.MemberState.*;

import gossipkit.net.Address;
import gossipkit.swim.*;
import gossipkit.swim.GossipAction.*;
import gossipkit.swim.GossipMessage.*;
import java.time.*;
import java.util.*;
import java.util.function.*;
import java.util.random.RandomGenerator;
import java.util.stream.*;

/** A model-written solution that follows the first page to the letter. PageDesignsTest sets its two constants. */
public final class GossipProtocol implements MembershipProtocol {

    /** Nothing that only later tasks ask for is written. */
    private static final int LAST_TASK = 10;

    /** The freedoms of the page that it takes. */
    private static final String CHOICES = "";

    private record Relay(PingReq request, Address requester) {}

    private record News(MemberUpdate claim, int sends) {}

    private record Deadline(Instant due, Runnable task) {}

    private final MemberId selfId;
    private final GossipConfig config;
    private final Random random;
    private final InstantSource clock;
    private final Map<MemberId, Member> view = new TreeMap<>();
    private final SequencedMap<MemberId, News> news = new LinkedHashMap<>();
    private final Map<Long, MemberUpdate> probes = new HashMap<>();
    private final Map<Long, Relay> relays = new HashMap<>();
    private final Map<String, Runnable> timers = new HashMap<>();
    private final List<Deadline> deadlines = new ArrayList<>();
    private final List<MemberId> round = new ArrayList<>();
    private List<GossipAction> out = new ArrayList<>();
    private long numbers;

    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = selfId;
        this.config = config;
        this.random = new Random(random.nextLong());
        this.clock = clock;
        view.put(selfId, new Member(selfId, ALIVE, 0, selfAddress, Map.of(), clock.instant()));
    }

    private static boolean chooses(String choice) {
        return CHOICES.contains(choice);
    }

    private static void need(int task) {
        if (task > LAST_TASK) {
            throw new UnsupportedOperationException("TODO " + task);
        }
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        return call(() -> seeds.forEach(seed -> out.add(new Send(seed, new SyncRequest(selfId, List.of(own()))))));
    }

    @Override
    public List<GossipAction> tick() {
        need(2);
        return own().state() == LEFT ? List.of() : call(this::beginPeriod);
    }

    private void beginPeriod() {
        List<Deadline> over = deadlines.stream().filter(one -> !one.due().isAfter(clock.instant())).toList();
        deadlines.removeAll(over);
        over.forEach(one -> one.task().run());
        if (LAST_TASK >= 7 && !chooses("never-forgets")) {
            Instant cutoff = clock.instant().minus(config.deadRetention());
            view.values().removeIf(member -> !isActive(member) && member.lastUpdate().isBefore(cutoff));
            if (!chooses("keeps-news-of-the-forgotten")) {
                news.keySet().retainAll(view.keySet());
            }
        }
        round.removeIf(id -> !isActive(view.get(id)));
        if (round.isEmpty()) {
            others(GossipProtocol::isActive).forEach(member -> round.add(member.id()));
            if (chooses("shuffles-rounds")) {
                Collections.shuffle(round, random);
            }
        }
        if (!round.isEmpty()) {
            probe(view.get(round.removeFirst()).toUpdate());
        }
    }

    private void probe(MemberUpdate target) {
        long seq = ++numbers;
        out.add(new Send(target.address(), new Ping(seq, selfId, claims(accusation(target.id()), true))));
        if (LAST_TASK >= 4) {
            probes.put(seq, target);
            after(config.probeInterval(), chooses("tick-ends-period"), () -> endProbe(seq));
        }
        if (LAST_TASK >= 5) {
            after(config.probeTimeout(), false, () -> askRelays(seq, target.id()));
        }
    }

    private void askRelays(long seq, MemberId target) {
        if (probes.containsKey(seq)) {
            List<Member> chosen = pick(member -> member.state() == ALIVE && !member.id().equals(target), config.indirectProbes());
            chosen.forEach(relay -> out.add(new Send(relay.address(), new PingReq(seq, selfId, target, claims(List.of())))));
            if (chosen.isEmpty() && chooses("suspects-at-once")) {
                endProbe(seq);
            }
        }
    }

    private void endProbe(long seq) {
        Optional.ofNullable(probes.remove(seq)).ifPresent(target -> escalate(target, SUSPECT));
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        return call(() -> {
            long before = own().incarnation();
            message.updates().forEach(this::merge);
            boolean hasRefuted = own().incarnation() > before;
            answer(from, message, hasRefuted);
            if (hasRefuted && !(message instanceof Ping || message instanceof SyncRequest)) {
                out.add(new Send(from, new Gossip(claims(List.of(own())))));
            }
        });
    }

    private void answer(Address from, GossipMessage message, boolean hasRefuted) {
        switch (message) {
            case SyncRequest _ -> out.add(new Send(from, new Sync(view.values().stream().map(Member::toUpdate).toList())));
            case Ping ping -> {
                need(3);
                List<MemberUpdate> urgent = new ArrayList<>(hasRefuted || own().state() == LEFT ? List.of(own()) : List.of());
                urgent.addAll(accusation(ping.from()));
                out.add(new Send(from, new Ack(ping.seq(), selfId, claims(urgent))));
            }
            case PingReq request -> {
                need(3);
                Member target = view.get(request.target());
                if (isActive(target)) {
                    long seq = ++numbers;
                    relays.put(seq, new Relay(request, from));
                    out.add(new Send(target.address(), new Ping(seq, selfId, claims(accusation(target.id())))));
                    if (LAST_TASK >= 4 && chooses("relays-briefly")) {
                        after(config.probeTimeout(), false, () -> relays.remove(seq));
                    }
                }
            }
            case Ack ack -> {
                need(3);
                if (probes.get(ack.seq()) instanceof MemberUpdate target && target.id().equals(ack.from())) {
                    probes.remove(ack.seq());
                }
                if (relays.get(ack.seq()) instanceof Relay(var request, var to) && request.target().equals(ack.from())) {
                    relays.remove(ack.seq());
                    out.add(new Send(to, new Ack(request.seq(), ack.from(), claims(accusation(request.from())))));
                }
            }
            case Gossip _, Sync _ -> {}
        }
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        need(4);
        return call(timers.remove(name));
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        need(8);
        Map<String, String> metadata = new TreeMap<>(own().metadata());
        metadata.put(key, value);
        return announce(ALIVE, metadata);
    }

    @Override
    public List<GossipAction> leave() {
        need(9);
        return announce(LEFT, own().metadata());
    }

    private List<GossipAction> announce(MemberState state, Map<String, String> metadata) {
        return own().state() == LEFT ? List.of() : call(() -> {
            store(new MemberUpdate(selfId, state, own().incarnation() + 1, own().address(), metadata), true);
            pick(GossipProtocol::isActive, config.fanout())
                    .forEach(member -> out.add(new Send(member.address(), new Gossip(claims(List.of(own()))))));
        });
    }

    private void merge(MemberUpdate claim) {
        if (claim.id().equals(selfId)) {
            MemberUpdate own = own();
            if (LAST_TASK >= 6 && own.state() == ALIVE && claim.supersedes(own) && claim.state() != ALIVE) {
                store(new MemberUpdate(selfId, ALIVE, claim.incarnation() + 1, own.address(), own.metadata()), true);
            }
            return;
        }
        Optional<MemberUpdate> old = Optional.ofNullable(view.get(claim.id())).map(Member::toUpdate);
        if (old.isPresent() && !claim.supersedes(old.get())) {
            return;
        }
        boolean isNews = old.isPresent() || claim.state().compareTo(DEAD) < 0 || !chooses("only-stores-dead-strangers");
        store(claim, isNews);
        if (isNews && !old.map(MemberUpdate::state).equals(Optional.of(claim.state()))) {
            out.add(new MembershipChange(claim.id(), old.map(MemberUpdate::state), claim.state()));
        }
        if (LAST_TASK >= 7 && claim.state() == SUSPECT) {
            Duration time = config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * sizeFactor());
            after(time, chooses("tick-ends-suspicion"), () -> escalate(claim, DEAD));
        }
    }

    private void escalate(MemberUpdate claim, MemberState state) {
        if (view.get(claim.id()) instanceof Member held && held.toUpdate().equals(claim)) {
            merge(new MemberUpdate(claim.id(), state, claim.incarnation(), claim.address(), claim.metadata()));
        }
    }

    private void store(MemberUpdate claim, boolean isNews) {
        view.put(claim.id(), new Member(
                claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), clock.instant()));
        if (LAST_TASK >= 6 && isNews) {
            news.putLast(claim.id(), new News(claim, 0));
        }
    }

    private List<MemberUpdate> accusation(MemberId id) {
        return LAST_TASK >= 7 && view.get(id) instanceof Member held && held.state() != ALIVE
                ? List.of(held.toUpdate())
                : List.of();
    }

    private List<MemberUpdate> claims(List<MemberUpdate> urgent) {
        return claims(urgent, chooses("news-in-all-messages"));
    }

    private List<MemberUpdate> claims(List<MemberUpdate> urgent, boolean withNews) {
        Stream<MemberUpdate> queued = news.values().stream()
                .sorted(Comparator.comparingInt(one -> chooses("oldest-first") ? 0 : one.sends()))
                .map(News::claim)
                .limit(!withNews ? 0 : chooses("one-claim") ? 1 : news.size());
        List<MemberUpdate> chosen =
                Stream.concat(urgent.stream(), queued).distinct().limit(config.maxPiggyback()).toList();
        int sendsMax = LAST_TASK >= 8 ? 3 * sizeFactor() : Integer.MAX_VALUE;
        chosen.forEach(claim -> news.computeIfPresent(
                claim.id(), (_, one) -> one.sends() + 1 < sendsMax ? new News(one.claim(), one.sends() + 1) : null));
        return chosen;
    }

    private void after(Duration delay, boolean inTick, Runnable task) {
        if (inTick) {
            deadlines.add(new Deadline(clock.instant().plus(delay), task));
        } else {
            timers.put("timer " + ++numbers, task);
            out.add(new ScheduleTimer("timer " + numbers, delay));
        }
    }

    private List<GossipAction> call(Runnable work) {
        out = new ArrayList<>();
        work.run();
        return out;
    }

    private List<Member> pick(Predicate<Member> wanted, int count) {
        List<Member> candidates = new ArrayList<>(others(wanted));
        Collections.shuffle(candidates, random);
        return candidates.subList(0, Math.min(count, candidates.size()));
    }

    private List<Member> others(Predicate<Member> wanted) {
        return view.values().stream().filter(member -> !member.id().equals(selfId)).filter(wanted).toList();
    }

    private int sizeFactor() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(others(GossipProtocol::isActive).size() + 1);
    }

    private MemberUpdate own() {
        return view.get(selfId).toUpdate();
    }

    private static boolean isActive(Member member) {
        return member != null && member.state().compareTo(DEAD) < 0;
    }

    @Override
    public List<Member> aliveMembers() {
        return view.values().stream().filter(member -> member.state() == ALIVE).toList();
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
        return view.get(id) instanceof Member member && member.state() == ALIVE;
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return Optional.ofNullable(view.get(id)).map(Member::metadata);
    }
}
