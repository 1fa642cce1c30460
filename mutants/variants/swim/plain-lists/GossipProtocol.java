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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A correct implementation that is as slow as a learner's may be. It shows that the limits leave room for such a class.
 *
 * <ul>
 *   <li>Everything is in unsorted lists, and each lookup searches one from its start.
 *   <li>Nothing is cached: n is counted anew for each update of a message, and each query sorts the view again.
 *   <li>Each message sorts the whole queue, and each random choice shuffles all candidates.
 * </ul>
 */
public final class GossipProtocol implements MembershipProtocol {

    private record News(MemberId id, int sends) {}

    private record Probe(long seq, MemberUpdate target) {}

    private record Relay(long seq, Address requester, PingReq request) {}

    private record Timer(String name, Runnable task) {}

    private final MemberId selfId;
    private final GossipConfig config;
    private final RandomGenerator random;
    private final InstantSource clock;

    private final List<Member> members = new ArrayList<>();
    private final List<MemberId> deadStrangers = new ArrayList<>();
    private final List<MemberId> pass = new ArrayList<>();
    private final List<News> queue = new ArrayList<>();
    private final List<Probe> probes = new ArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private final List<Timer> timers = new ArrayList<>();
    private final List<GossipAction> actions = new ArrayList<>();
    private long lastNumber;

    /** Where the claim came from that the running call refutes, or null. */
    private Address accuser;

    /** A member that knows only itself. */
    public GossipProtocol(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        this.selfId = selfId;
        this.config = config;
        this.random = random;
        this.clock = clock;
        store(new MemberUpdate(selfId, MemberState.ALIVE, 0, selfAddress, Map.of()));
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        for (Address seed : List.copyOf(seeds)) {
            if (!hasLeft() && maySendTo(seed)) {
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
        for (Member member : allMembers()) {
            Duration age = Duration.between(member.lastUpdate(), clock.instant());
            if (!isActive(member) && age.compareTo(config.deadRetention()) > 0) {
                members.remove(member);
                deadStrangers.remove(member.id());
                queue.removeIf(news -> news.id().equals(member.id()));
            }
        }
        if (pass.isEmpty()) {
            shuffledOthers().forEach(member -> pass.add(member.id()));
        }
        if (!pass.isEmpty()) {
            Member target = find(pass.remove(0));
            Probe probe = new Probe(ping(target), target.toUpdate());
            probes.add(probe);
            schedule(config.probeTimeout(), () -> askRelays(probe));
            schedule(config.probeInterval(), () -> endProbe(probe));
            for (Member receiver : receivers(config.fanout() - 1)) {
                List<MemberUpdate> updates = piggyback(List.of());
                if (!updates.isEmpty()) {
                    actions.add(new Send(receiver.address(), new Gossip(updates)));
                }
            }
        }
        return finish();
    }

    private long ping(Member target) {
        long seq = ++lastNumber;
        List<MemberUpdate> updates = piggyback(compulsory(target.address(), target.id()));
        actions.add(new Send(target.address(), new Ping(seq, selfId, updates)));
        return seq;
    }

    private void askRelays(Probe probe) {
        Member target = find(probe.target().id());
        if (!probes.contains(probe) || !isActive(target) || target.incarnation() != probe.target().incarnation()) {
            return;
        }
        List<Member> chosen = shuffledOthers().stream()
                .filter(member -> member.state() == MemberState.ALIVE && !member.equals(target))
                .limit(config.indirectProbes())
                .toList();
        for (Member relay : chosen) {
            actions.add(new Send(relay.address(), new PingReq(probe.seq(), selfId, target.id(), piggyback(List.of()))));
        }
        if (chosen.isEmpty()) {
            endProbe(probe);
        }
    }

    private void endProbe(Probe probe) {
        if (probes.remove(probe)) {
            change(probe.target(), MemberState.ALIVE, MemberState.SUSPECT);
        }
    }

    /** Changes the state of a member that is still in that state, at the incarnation of that claim. */
    private void change(MemberUpdate claim, MemberState from, MemberState to) {
        Member held = find(claim.id());
        if (held != null && held.state() == from && held.incarnation() == claim.incarnation()) {
            merge(new MemberUpdate(held.id(), to, held.incarnation(), held.address(), held.metadata()));
        }
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        Objects.requireNonNull(from, "from");
        long highest = -1;
        for (MemberUpdate claim : message.updates()) {
            if (claim.incarnation() > Long.MAX_VALUE / 2) {
                continue;
            }
            if (!claim.id().equals(selfId)) {
                merge(claim);
            } else if (isWrong(claim)) {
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
        Member before = find(claim.id());
        if (before != null && !claim.supersedes(before.toUpdate())) {
            return;
        }
        store(claim);
        boolean active = isActive(find(claim.id()));
        if (before == null && !active) {
            deadStrangers.add(claim.id());
            return;
        }
        deadStrangers.remove(claim.id());
        enqueue(claim.id());
        if (before == null || before.state() != claim.state()) {
            actions.add(new MembershipChange(claim.id(), Optional.ofNullable(before).map(Member::state), claim.state()));
        }
        if (!active) {
            pass.remove(claim.id());
        } else if (!isActive(before)) {
            pass.add(random.nextInt(pass.size() + 1), claim.id());
        }
        if (claim.state() == MemberState.SUSPECT) {
            schedule(
                    config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * sizeFactor()),
                    () -> change(claim, MemberState.SUSPECT, MemberState.DEAD));
        }
    }

    private void answer(Address from, GossipMessage message) {
        if (message instanceof Ping ping) {
            acknowledge(from, ping.from(), ping.seq(), selfId);
        } else if (message instanceof PingReq request && request.target().equals(selfId)) {
            acknowledge(from, request.from(), request.seq(), selfId);
        } else if (message instanceof PingReq request && !hasLeft() && isActive(find(request.target()))) {
            Relay relay = new Relay(ping(find(request.target())), from, request);
            relays.add(relay);
            schedule(config.probeInterval(), () -> relays.remove(relay));
        } else if (message instanceof Ack ack) {
            accept(ack);
        } else if (message instanceof SyncRequest request && maySendTo(from)) {
            List<MemberUpdate> view = allMembers().stream()
                    .filter(member -> !deadStrangers.contains(member.id()) || member.id().equals(request.from()))
                    .map(Member::toUpdate)
                    .toList();
            actions.add(new Send(from, new Sync(view)));
        }
    }

    private void accept(Ack ack) {
        probes.removeIf(probe -> probe.seq() == ack.seq() && probe.target().id().equals(ack.from()));
        for (Relay relay : List.copyOf(relays)) {
            if (relay.seq() == ack.seq() && relay.request().target().equals(ack.from())) {
                relays.remove(relay);
                acknowledge(relay.requester(), relay.request().from(), relay.request().seq(), ack.from());
            }
        }
    }

    private void acknowledge(Address to, MemberId asker, long seq, MemberId pinged) {
        if (maySendTo(to)) {
            actions.add(new Send(to, new Ack(seq, pinged, piggyback(compulsory(to, asker)))));
        }
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        Objects.requireNonNull(name, "name");
        for (Timer timer : List.copyOf(timers)) {
            if (timer.name().equals(name)) {
                timers.remove(timer);
                timer.task().run();
            }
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
            probes.clear();
            relays.clear();
            renew(MemberState.LEFT, self().incarnation() + 1, self().metadata());
            announce(config.fanout());
        }
        return finish();
    }

    private void renew(MemberState state, long incarnation, Map<String, String> metadata) {
        store(new MemberUpdate(selfId, state, incarnation, self().address(), metadata));
        enqueue(selfId);
    }

    private void announce(int count) {
        receivers(count).forEach(member -> tellOwnClaim(member.address()));
    }

    private void tellOwnClaim(Address to) {
        if (maySendTo(to)) {
            actions.add(new Send(to, new Gossip(piggyback(List.of(selfId)))));
        }
    }

    /** Whom a message has to speak of: this member first (S2, L2), then its receiver (T6, T7). */
    private List<MemberId> compulsory(Address to, MemberId receiver) {
        List<MemberId> ids = new ArrayList<>();
        if (hasLeft() || to.equals(accuser)) {
            ids.add(selfId);
        }
        if (find(receiver) != null && find(receiver).state() != MemberState.ALIVE) {
            ids.add(receiver);
        }
        return ids;
    }

    /** The compulsory claims, then the news that was sent least often. */
    private List<MemberUpdate> piggyback(List<MemberId> compulsory) {
        int sendsMax = 3 * sizeFactor();
        queue.removeIf(news -> news.sends() >= sendsMax);
        queue.sort(Comparator.comparingInt(News::sends));
        List<MemberId> wanted = new ArrayList<>(compulsory);
        queue.forEach(news -> wanted.add(news.id()));
        List<MemberId> taken = new ArrayList<>();
        for (MemberId id : wanted) {
            if (taken.size() < config.maxPiggyback() && !taken.contains(id)) {
                taken.add(id);
                countSend(id);
            }
        }
        return taken.stream().map(id -> find(id).toUpdate()).toList();
    }

    private void countSend(MemberId id) {
        int sendsMax = 3 * sizeFactor();
        queue.replaceAll(news -> news.id().equals(id) ? new News(id, news.sends() + 1) : news);
        queue.removeIf(news -> news.sends() >= sendsMax);
    }

    private void enqueue(MemberId id) {
        queue.removeIf(news -> news.id().equals(id));
        queue.add(new News(id, 0));
    }

    private List<Member> receivers(int count) {
        return shuffledOthers().stream()
                .filter(member -> maySendTo(member.address()))
                .limit(count)
                .toList();
    }

    private List<Member> shuffledOthers() {
        List<Member> others = new ArrayList<>(allMembers());
        others.removeIf(member -> member.id().equals(selfId) || !isActive(member));
        for (int last = others.size() - 1; last > 0; last--) {
            Collections.swap(others, last, random.nextInt(last + 1));
        }
        return others;
    }

    /** G5. */
    private boolean maySendTo(Address address) {
        return !address.equals(self().address())
                && actions.stream().noneMatch(action -> action instanceof Send send && send.to().equals(address));
    }

    private void schedule(Duration delay, Runnable task) {
        Timer timer = new Timer("timer-" + ++lastNumber, task);
        timers.add(timer);
        actions.add(new ScheduleTimer(timer.name(), delay));
    }

    private List<GossipAction> finish() {
        List<GossipAction> result = List.copyOf(actions);
        actions.clear();
        accuser = null;
        return result;
    }

    private void store(MemberUpdate claim) {
        members.removeIf(member -> member.id().equals(claim.id()));
        members.add(new Member(
                claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), clock.instant()));
    }

    /** Null for a stranger. */
    private Member find(MemberId id) {
        for (Member member : members) {
            if (member.id().equals(id)) {
                return member;
            }
        }
        return null;
    }

    private Member self() {
        return find(selfId);
    }

    private boolean hasLeft() {
        return self().state() == MemberState.LEFT;
    }

    private static boolean isActive(Member member) {
        return member != null && (member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT);
    }

    private int sizeFactor() {
        int n = 1;
        for (Member member : members) {
            if (isActive(member) && !member.id().equals(selfId)) {
                n++;
            }
        }
        return Integer.SIZE - Integer.numberOfLeadingZeros(n);
    }

    @Override
    public List<Member> aliveMembers() {
        return allMembers().stream().filter(member -> member.state() == MemberState.ALIVE).toList();
    }

    @Override
    public List<Member> allMembers() {
        return members.stream().sorted(Comparator.comparing(member -> member.id())).toList();
    }

    @Override
    public int clusterSize() {
        return aliveMembers().size();
    }

    @Override
    public boolean isAlive(MemberId id) {
        Objects.requireNonNull(id, "id");
        return aliveMembers().stream().anyMatch(member -> member.id().equals(id));
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return Optional.ofNullable(find(Objects.requireNonNull(id, "id"))).map(Member::metadata);
    }
}
