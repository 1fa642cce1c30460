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
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public final class BroadcastTree implements BroadcastProtocol {
    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private final Set<Address> peers = new LinkedHashSet<>(), lazy = new HashSet<>();
    private final LinkedHashMap<MessageId, Gossip> memory = new LinkedHashMap<>();
    private final Map<Address, Set<MessageId>> pending = new LinkedHashMap<>();
    private final Map<MessageId, Deque<Address>> wanted = new HashMap<>();
    private final Map<String, Runnable> callbacks = new HashMap<>();
    private final List<BroadcastAction> outbox = new ArrayList<>();
    private boolean flushing;
    private long timers;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self);
        this.settings = Objects.requireNonNull(settings);
        this.random = Objects.requireNonNull(random);
    }

    private List<BroadcastAction> drain() {
        try { return List.copyOf(outbox); } finally { outbox.clear(); }
    }

    private void setTimeout(Runnable callback, Duration delay) {
        var name = new UUID(0, ++timers).toString();
        callbacks.put(name, callback);
        outbox.add(new ScheduleTimer(name, delay));
    }

    private void send(Address to, BroadcastMessage m) { outbox.add(new Send(to, m)); }
    private void demote(Address a) { if (peers.contains(a)) lazy.add(a); }

    @Override public List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self)) peers.add(peer);
        return drain();
    }

    @Override public List<BroadcastAction> peerDown(Address peer) {
        Objects.requireNonNull(peer);
        Stream.of(peers, lazy, pending.keySet()).forEach(s -> s.remove(peer));
        wanted.values().forEach(q -> q.removeFirstOccurrence(peer));
        return drain();
    }

    @Override public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload);
        accept(self, new Gossip(new MessageId(self, random.nextLong(Long.MAX_VALUE)), payload));
        return drain();
    }

    private void accept(Address from, Gossip g) {
        lazy.remove(from);
        memory.put(g.id(), g);
        if (memory.size() > settings.maxRemembered()) memory.remove(memory.keySet().iterator().next());
        wanted.remove(g.id());
        outbox.add(new Deliver(g.id(), g.payload()));
        for (var p : peers) {
            if (lazy.contains(p)) pending.computeIfAbsent(p, x -> new TreeSet<>()).add(g.id());
            else if (!p.equals(from)) send(p, g);
        }
        if (flushing || lazy.isEmpty()) return;
        flushing = true;
        setTimeout(() -> {
            pending.forEach((p, ids) -> send(p, new IHave(ids)));
            pending.clear();
            flushing = false;
        }, settings.announceDelay());
    }

    private void await(MessageId id, Deque<Address> holders, Duration delay) {
        setTimeout(new Runnable() {
            @Override public void run() {
                if (wanted.get(id) != holders) return;
                Optional.ofNullable(holders.pollFirst()).ifPresentOrElse(p -> {
                    lazy.remove(p);
                    send(p, new Graft(id));
                    setTimeout(this, settings.retryTimeout());
                }, () -> wanted.remove(id));
            }
        }, delay);
    }

    @Override public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from);
        Objects.requireNonNull(message);
        if (message instanceof Gossip g && !memory.containsKey(g.id())) accept(from, g);
        else if (message instanceof Gossip) { demote(from); send(from, new Prune()); }
        else if (message instanceof Graft g) { lazy.remove(from); Optional.ofNullable(memory.get(g.id())).ifPresent(m -> send(from, m)); }
        else if (message instanceof IHave h) h.ids().stream().filter(id -> !memory.containsKey(id)).forEach(id -> {
            if (wanted.putIfAbsent(id, new ArrayDeque<>()) == null) await(id, wanted.get(id), settings.graftTimeout());
            if (!wanted.get(id).contains(from)) wanted.get(id).offerLast(from);
        });
        else demote(from);
        return drain();
    }

    @Override public List<BroadcastAction> handleTimer(String name) {
        Objects.requireNonNullElse(callbacks.remove(Objects.requireNonNull(name)), (Runnable) () -> {}).run();
        return drain();
    }

    @Override public Set<Address> eagerPeers() { return peers.stream().filter(p -> !lazy.contains(p)).collect(Collectors.toCollection(LinkedHashSet::new)); }
    @Override public Set<Address> lazyPeers() { return peers.stream().filter(lazy::contains).collect(Collectors.toCollection(LinkedHashSet::new)); }
}
