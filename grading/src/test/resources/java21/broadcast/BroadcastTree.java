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
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** One member of a Plumtree: payloads go over eager links, and ids over lazy ones. */
public final class BroadcastTree implements BroadcastProtocol {

    private enum Link { EAGER, LAZY }

    private sealed interface Timer {}

    private record Announce() implements Timer {}

    private record Wait(MessageId id) implements Timer {}

    private final Address self;
    private final BroadcastSettings settings;
    private final SequencedMap<Address, Link> links = new LinkedHashMap<>();
    private final SequencedMap<MessageId, Bytes> remembered = new LinkedHashMap<>();
    private final SequencedMap<Address, Set<MessageId>> unannounced = new LinkedHashMap<>();
    private final Map<MessageId, SequencedSet<Address>> holders = new HashMap<>();
    private final Map<String, Timer> timers = new HashMap<>();
    private boolean announcing;
    private long nextTimer;
    private long nextNumber;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        // A random start keeps the numbers apart from those of an earlier process (B1).
        this.nextNumber = Objects.requireNonNull(random, "random").nextLong();
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        if (!Objects.requireNonNull(peer, "peer").equals(self)) {
            links.putIfAbsent(peer, Link.EAGER);
        }
        return List.of();
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        links.remove(Objects.requireNonNull(peer, "peer"));
        unannounced.remove(peer);
        holders.values().forEach(addresses -> addresses.remove(peer));
        return List.of();
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        return spread(self, new MessageId(self, nextNumber++), payload);
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from, "from");
        return switch (message) {
            case Gossip gossip when remembered.containsKey(gossip.id()) -> {
                links.replace(from, Link.LAZY);
                yield List.of(new Send(from, new Prune()));
            }
            case Gossip(var id, var payload) -> {
                links.replace(from, Link.EAGER);
                yield spread(from, id, payload);
            }
            case IHave(var ids) -> noteHolder(from, ids);
            case Graft(var id) -> {
                links.replace(from, Link.EAGER);
                yield remembered.get(id) instanceof Bytes payload
                        ? List.of(new Send(from, new Gossip(id, payload)))
                        : List.of();
            }
            case Prune() -> {
                links.replace(from, Link.LAZY);
                yield List.of();
            }
        };
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        return switch (timers.remove(Objects.requireNonNull(name, "name"))) {
            case null -> List.of();
            case Announce() -> announce();
            case Wait(var id) -> askNextHolder(id);
        };
    }

    @Override
    public Set<Address> eagerPeers() {
        return peers(Link.EAGER);
    }

    @Override
    public Set<Address> lazyPeers() {
        return peers(Link.LAZY);
    }

    private SequencedSet<Address> peers(Link kind) {
        var peers = new LinkedHashSet<>(links.sequencedKeySet());
        peers.removeIf(peer -> links.get(peer) != kind);
        return Collections.unmodifiableSequencedSet(peers);
    }

    private List<BroadcastAction> spread(Address source, MessageId id, Bytes payload) {
        remembered.putLast(id, payload);
        if (remembered.size() > settings.maxRemembered()) {
            remembered.pollFirstEntry();
        }
        holders.remove(id);

        var actions = new ArrayList<BroadcastAction>();
        links.forEach((peer, link) -> {
            switch (link) {
                case Link any when peer.equals(source) -> {}
                case EAGER -> actions.add(new Send(peer, new Gossip(id, payload)));
                case LAZY -> unannounced.computeIfAbsent(peer, key -> new LinkedHashSet<>()).add(id);
            }
        });
        if (!announcing && !unannounced.isEmpty()) {
            announcing = true;
            actions.add(schedule(new Announce(), settings.announceDelay()));
        }
        actions.addFirst(new Deliver(id, payload));
        return actions;
    }

    private List<BroadcastAction> announce() {
        var actions = new ArrayList<BroadcastAction>();
        unannounced.forEach((peer, ids) -> actions.add(new Send(peer, new IHave(ids))));
        unannounced.clear();
        announcing = false;
        return actions;
    }

    private List<BroadcastAction> noteHolder(Address holder, Set<MessageId> ids) {
        var actions = new ArrayList<BroadcastAction>();
        for (var id : ids) {
            if (remembered.containsKey(id)) {
                continue;
            }
            if (holders.putIfAbsent(id, new LinkedHashSet<>()) == null) {
                actions.add(schedule(new Wait(id), settings.graftTimeout()));
            }
            holders.get(id).add(holder);
        }
        return actions;
    }

    private List<BroadcastAction> askNextHolder(MessageId id) {
        var candidates = holders.get(id);
        if (candidates == null || candidates.isEmpty()) {
            holders.remove(id);
            return List.of();
        }
        var holder = candidates.removeFirst();
        links.replace(holder, Link.EAGER);
        return List.of(new Send(holder, new Graft(id)), schedule(new Wait(id), settings.retryTimeout()));
    }

    private ScheduleTimer schedule(Timer timer, Duration delay) {
        var name = "timer-" + nextTimer++;
        timers.put(name, timer);
        return new ScheduleTimer(name, delay);
    }
}
