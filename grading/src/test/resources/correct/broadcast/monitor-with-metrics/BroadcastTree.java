package gossipkit.exercise.broadcast;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.ScheduleTimer;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

public final class BroadcastTree implements BroadcastProtocol {
    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private static final System.Logger LOG = System.getLogger("plumtree");
    private static final String FLUSH = BroadcastTree.class.getName() + ".flush";
    private final CopyOnWriteArrayList<Address> eager = new CopyOnWriteArrayList<>(), lazy = new CopyOnWriteArrayList<>();
    private final ConcurrentMap<MessageId, Bytes> store = new ConcurrentHashMap<>();
    private final Queue<MessageId> fifo = new java.util.concurrent.LinkedBlockingQueue<>();
    private final Map<Address, Set<MessageId>> batch = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<String, Map.Entry<MessageId, Queue<Address>>> waits = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> metrics = new ConcurrentHashMap<>();
    private final AtomicBoolean flushScheduled = new AtomicBoolean();
    private AtomicLong sequence;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.random = Objects.requireNonNull(random, "random");
    }

    @Override
    public synchronized List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self) && !lazy.contains(peer)) eager.addIfAbsent(peer);
        return List.of();
    }

    @Override
    public synchronized List<BroadcastAction> peerDown(Address peer) {
        Objects.requireNonNull(peer, "peer");
        eager.remove(peer);
        lazy.remove(peer);
        batch.remove(peer);
        waits.values().forEach(w -> w.getValue().remove(peer));
        return List.of();
    }

    @Override
    public synchronized List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        // A random start keeps the numbers of two lives apart.
        if (sequence == null) sequence = new AtomicLong(random.nextLong());
        long number = sequence.getAndIncrement();
        return handleMessage(self, new Gossip(new MessageId(self, number), payload));
    }

    @Override
    public synchronized List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        List<BroadcastAction> out = new ArrayList<>();
        if (message instanceof Gossip g) {
            boolean fresh = store.putIfAbsent(g.id(), g.payload()) == null;
            metrics.computeIfAbsent(fresh ? "delivered" : "duplicates", k -> new LongAdder()).increment();
            link(from, fresh);
            if (!fresh) return List.of(new Send(from, new Prune()));
            fifo.add(g.id());
            if (fifo.size() > settings.maxRemembered()) store.remove(fifo.remove());
            if (waits.containsKey("wait:" + g.id())) waits.get("wait:" + g.id()).getValue().clear();
            out.add(new Deliver(g.id(), g.payload()));
            eager.stream().filter(Predicate.not(from::equals)).map(p -> new Send(p, g)).forEachOrdered(out::add);
            lazy.forEach(p -> batch.computeIfAbsent(p, k -> new ConcurrentSkipListSet<>()).add(g.id()));
            if (!lazy.isEmpty() && flushScheduled.compareAndSet(false, true)) out.add(new ScheduleTimer(FLUSH, settings.announceDelay()));
        } else if (message instanceof IHave have) {
            for (MessageId id : have.ids()) {
                if (store.containsKey(id)) continue;
                String name = "wait:" + id;
                if (waits.putIfAbsent(name, Map.entry(id, new ConcurrentLinkedQueue<>())) == null) out.add(new ScheduleTimer(name, settings.graftTimeout()));
                if (!waits.get(name).getValue().contains(from)) waits.get(name).getValue().add(from);
            }
        } else if (message instanceof Graft graft) {
            link(from, true);
            if (store.containsKey(graft.id())) out.add(new Send(from, new Gossip(graft.id(), store.get(graft.id()))));
        } else {
            link(from, false);
        }
        return out;
    }

    @Override
    public synchronized List<BroadcastAction> handleTimer(String name) {
        List<BroadcastAction> out = new ArrayList<>();
        var wait = waits.get(name);
        if (FLUSH.equals(name) && flushScheduled.getAndSet(false)) {
            batch.forEach((p, ids) -> out.add(new Send(p, new IHave(ids))));
            batch.clear();
        } else if (wait != null && !wait.getValue().isEmpty()) {
            Address holder = wait.getValue().poll();
            link(holder, true);
            out.addAll(List.of(new Send(holder, new Graft(wait.getKey())), new ScheduleTimer(name, settings.retryTimeout())));
        } else {
            waits.remove(name);
            LOG.log(System.Logger.Level.DEBUG, () -> "nothing to do for " + name);
        }
        return out;
    }

    @Override
    public synchronized Set<Address> eagerPeers() { return Collections.unmodifiableSet(new LinkedHashSet<>(eager)); }

    @Override
    public synchronized Set<Address> lazyPeers() { return Collections.unmodifiableSet(new LinkedHashSet<>(lazy)); }

    private void link(Address peer, boolean toEager) {
        assert Thread.holdsLock(this);
        if ((toEager ? lazy : eager).remove(peer)) (toEager ? eager : lazy).add(peer);
    }
}
