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
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

public final class BroadcastTree implements BroadcastProtocol {
    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private static final Comparator<Address> BY_NAME = Comparator.comparing(Address::host).thenComparingInt(Address::port);
    private final TreeSet<Address> eager = new TreeSet<>(BY_NAME), lazy = new TreeSet<>(BY_NAME);
    private final Map<Address, List<MessageId>> queue = new TreeMap<>(BY_NAME);
    private final Map<MessageId, TreeSet<Address>> missing = new TreeMap<>();
    private final Map<MessageId, Bytes> seen = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;
        @Override protected boolean removeEldestEntry(Map.Entry<MessageId, Bytes> e) { return size() > settings.maxRemembered(); }
    };
    private boolean armed;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.random = Objects.requireNonNull(random, "random");
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self) && !lazy.contains(peer)) eager.add(peer);
        return List.of();
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        Objects.requireNonNull(peer, "peer");
        eager.remove(peer);
        lazy.remove(peer);
        queue.remove(peer);
        missing.values().forEach(s -> s.remove(peer));
        return List.of();
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        byte[] raw = new byte[8];
        random.nextBytes(raw);
        long number = ByteBuffer.wrap(raw).getLong();
        return handleMessage(self, new Gossip(new MessageId(self, number), payload));
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        List<BroadcastAction> out = new ArrayList<>();
        if (message instanceof Gossip g) {
            if (seen.containsKey(g.id())) {
                move(from, eager, lazy);
                return List.of(new Send(from, new Prune()));
            }
            move(from, lazy, eager);
            seen.put(g.id(), g.payload());
            if (missing.containsKey(g.id())) missing.get(g.id()).clear();
            out.add(new Deliver(g.id(), g.payload()));
            for (Address p : eager) if (!p.equals(from)) out.add(new Send(p, g));
            for (Address p : lazy) queue.computeIfAbsent(p, k -> new ArrayList<>()).add(g.id());
            if (!armed && !lazy.isEmpty()) { armed = true; out.add(new ScheduleTimer("ihave", settings.announceDelay())); }
        } else if (message instanceof IHave have) {
            for (MessageId id : have.ids()) {
                if (seen.containsKey(id)) continue;
                if (!missing.containsKey(id)) out.add(new ScheduleTimer(String.format(Locale.ROOT, "graft|%d|%s", id.number(), id.origin()), settings.graftTimeout()));
                missing.computeIfAbsent(id, k -> new TreeSet<>(BY_NAME)).add(from);
            }
        } else if (message instanceof Graft graft) {
            move(from, lazy, eager);
            if (seen.containsKey(graft.id())) out.add(new Send(from, new Gossip(graft.id(), seen.get(graft.id()))));
        } else {
            move(from, eager, lazy);
        }
        return out;
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        List<BroadcastAction> out = new ArrayList<>();
        if (name.equals("ihave")) {
            queue.forEach((p, ids) -> out.add(new Send(p, new IHave(new HashSet<>(ids)))));
            queue.clear();
            armed = false;
        } else if (name.startsWith("graft|")) {
            MessageId id;
            try {
                String[] parts = name.split(Pattern.quote("|"), 3);
                id = new MessageId(Address.parse(parts[2]), Long.parseLong(parts[1]));
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException ignored) {
                return out; // not one of ours
            }
            Address p = missing.containsKey(id) ? missing.get(id).pollFirst() : null;
            if (p == null) {
                missing.remove(id);
            } else {
                move(p, lazy, eager);
                Collections.addAll(out, new Send(p, new Graft(id)), new ScheduleTimer(name, settings.retryTimeout()));
            }
        }
        return out;
    }

    @Override
    public Set<Address> eagerPeers() { return new LinkedHashSet<>(eager); }

    @Override
    public Set<Address> lazyPeers() { return new LinkedHashSet<>(lazy); }

    private static <T> void move(T x, Set<T> from, Set<T> to) { if (from.remove(x)) to.add(x); }
}
