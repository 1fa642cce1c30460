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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

public final class BroadcastTree implements BroadcastProtocol {
    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private final Map<Address, Peer> peers = new LinkedHashMap<>();
    private final Map<MessageId, Gossip> cache = new HashMap<>();
    private final Deque<MessageId> ages = new ArrayDeque<>();
    private final Map<String, Search> searches = new HashMap<>();
    private boolean announcing;
    
    private record Search(MessageId id, Stack<Address> holders) {}

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.random = Objects.requireNonNull(random, "random");
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self)) peers.computeIfAbsent(peer, Peer::new);
        return List.of();
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        Objects.requireNonNull(peer, "peer");
        peers.remove(peer);
        for (Search s : searches.values()) s.holders().removeElement(peer);
        return List.of();
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        long number = random.nextLong() & Long.MAX_VALUE;
        return handleMessage(self, new Gossip(new MessageId(self, number), payload));
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        List<BroadcastAction> out = new ArrayList<>();
        if (message instanceof Gossip g) {
            if (cache.putIfAbsent(g.id(), g) != null) {
                mode(from, Peer.Mode.LAZY);
                return List.of(new Send(from, new Prune()));
            }
            mode(from, Peer.Mode.EAGER);
            ages.addLast(g.id());
            while (ages.size() > settings.maxRemembered()) cache.remove(ages.removeFirst());
            Optional.ofNullable(searches.get(g.id().toString())).map(Search::holders).ifPresent(Stack::clear);
            out.add(new Deliver(g.id(), g.payload()));
            for (Peer p : peers.values()) {
                switch (p.getMode()) {
                    case EAGER -> { if (!p.getAddress().equals(from)) out.add(new Send(p.getAddress(), g)); }
                    case LAZY -> {
                        p.getBacklog().add(g.id());
                        if (!announcing) out.add(new ScheduleTimer(Peer.Mode.LAZY.name(), settings.announceDelay()));
                        announcing = true;
                    }
                }
            }
        } else if (message instanceof IHave have) {
            for (MessageId id : have.ids()) {
                if (cache.containsKey(id)) continue;
                Search s = searches.computeIfAbsent(id.toString(), name -> {
                    out.add(new ScheduleTimer(name, settings.graftTimeout()));
                    return new Search(id, new Stack<>());
                });
                if (s.holders().search(from) < 0) s.holders().push(from);
            }
        } else if (message instanceof Graft graft) {
            mode(from, Peer.Mode.EAGER);
            if (cache.containsKey(graft.id())) out.add(new Send(from, cache.get(graft.id())));
        } else {
            mode(from, Peer.Mode.LAZY);
        }
        return out;
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        List<BroadcastAction> out = new ArrayList<>();
        Search s = searches.get(name);
        if (name.equals(Peer.Mode.LAZY.name())) {
            announcing = false;
            for (Peer p : peers.values()) {
                if (!p.getBacklog().isEmpty()) out.add(new Send(p.getAddress(), new IHave(p.getBacklog())));
                p.getBacklog().clear();
            }
        } else if (s == null || s.holders().empty()) {
            searches.remove(name);
        } else {
            mode(s.holders().peek(), Peer.Mode.EAGER);
            out.add(new Send(s.holders().pop(), new Graft(s.id())));
            out.add(new ScheduleTimer(name, settings.retryTimeout()));
        }
        return out;
    }

    @Override
    public Set<Address> eagerPeers() { return with(Peer.Mode.EAGER); }

    @Override
    public Set<Address> lazyPeers() { return with(Peer.Mode.LAZY); }

    private void mode(Address a, Peer.Mode m) { if (peers.containsKey(a)) peers.get(a).setMode(m); }

    private Set<Address> with(Peer.Mode m) {
        return peers.values().stream().filter(p -> p.getMode() == m).map(Peer::getAddress).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** I used this for the pictures in my report. Nothing calls it now. */
    void exportGraphviz(String file) throws IOException {
        Files.writeString(Path.of(file), eagerPeers().stream().map(p -> "\"" + self + "\" -- \"" + p + "\"").collect(Collectors.joining("\n", "graph {\n", "\n}")));
    }
}
