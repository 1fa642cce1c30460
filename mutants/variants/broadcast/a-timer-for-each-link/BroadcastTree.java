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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Keeps an object for each link, which has a timer of its own. Whoever announced a message last is asked first, and a
 * wait ends as soon as nobody is left to be asked. It announces each message, also to a peer that has shown that it has
 * it. Deliveries come last in a list, and numbers count up from a random one.
 */
public final class BroadcastTree implements BroadcastProtocol {

    private static final String TELL = "tell ";

    private final Address self;
    private final BroadcastSettings settings;
    private final Map<Address, Link> links = new LinkedHashMap<>();
    private final Map<MessageId, Gossip> remembered = new HashMap<>();
    private final Deque<MessageId> byAge = new ArrayDeque<>();
    private final Map<MessageId, Deque<Address>> holders = new HashMap<>();
    private final Map<String, MessageId> waits = new HashMap<>();
    private long number;
    private long waitsSoFar;

    private static final class Link {
        private boolean lazy;
        private Set<MessageId> untold = new LinkedHashSet<>();
    }

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = self;
        this.settings = settings;
        this.number = random.nextLong();
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        if (!self.equals(Objects.requireNonNull(peer))) {
            links.putIfAbsent(peer, new Link());
        }
        return new ArrayList<>();
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        links.remove(Objects.requireNonNull(peer));
        for (MessageId id : List.copyOf(holders.keySet())) {
            holders.get(id).removeIf(peer::equals);
            giveUpIfNobodyIsLeft(id);
        }
        return new ArrayList<>();
    }

    private void giveUpIfNobodyIsLeft(MessageId id) {
        if (holders.get(id).isEmpty()) {
            holders.remove(id);
            waits.values().remove(id);
        }
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Gossip gossip = new Gossip(new MessageId(self, number + 1), payload);
        number++;
        return news(self, gossip);
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from);
        Objects.requireNonNull(message);
        List<BroadcastAction> actions = new ArrayList<>();
        if (message instanceof Prune) {
            setLazy(from, true);
        } else if (message instanceof Graft graft) {
            setLazy(from, false);
            if (remembered.containsKey(graft.id())) {
                actions.add(new Send(from, remembered.get(graft.id())));
            }
        } else if (message instanceof IHave announced) {
            announced.ids().stream()
                    .filter(id -> !remembered.containsKey(id))
                    .forEach(id -> addHolder(id, from, actions));
        } else if (message instanceof Gossip gossip) {
            boolean known = remembered.containsKey(gossip.id());
            setLazy(from, known);
            return known ? List.of(new Send(from, new Prune())) : news(from, gossip);
        }
        return actions;
    }

    private void setLazy(Address peer, boolean lazy) {
        if (links.containsKey(peer)) {
            links.get(peer).lazy = lazy;
        }
    }

    private void addHolder(MessageId id, Address holder, List<BroadcastAction> actions) {
        if (!holders.containsKey(id)) {
            holders.put(id, new ArrayDeque<>());
            actions.add(newWait(id, settings.graftTimeout()));
        }
        holders.get(id).addFirst(holder);
    }

    private ScheduleTimer newWait(MessageId id, Duration delay) {
        waitsSoFar++;
        waits.put("wait " + waitsSoFar, id);
        return new ScheduleTimer("wait " + waitsSoFar, delay);
    }

    private List<BroadcastAction> news(Address from, Gossip gossip) {
        remembered.put(gossip.id(), gossip);
        byAge.addLast(gossip.id());
        if (byAge.size() > settings.maxRemembered()) {
            remembered.remove(byAge.removeFirst());
        }
        holders.remove(gossip.id());
        waits.values().remove(gossip.id());
        List<BroadcastAction> actions = new ArrayList<>();
        links.forEach((peer, link) -> {
            if (peer.equals(from)) {
                return;
            }
            if (!link.lazy) {
                actions.add(new Send(peer, gossip));
                return;
            }
            if (link.untold.isEmpty()) {
                actions.add(new ScheduleTimer(TELL + peer, settings.announceDelay()));
            }
            link.untold.add(gossip.id());
        });
        actions.add(new Deliver(gossip.id(), gossip.payload()));
        return actions;
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        if (name.startsWith(TELL)) {
            return tell(name.substring(TELL.length()));
        }
        MessageId id = waits.remove(name);
        if (id == null) {
            return List.of();
        }
        Address holder = holders.get(id).removeFirst();
        setLazy(holder, false);
        List<BroadcastAction> actions = new ArrayList<>(List.of(new Send(holder, new Graft(id))));
        giveUpIfNobodyIsLeft(id);
        if (holders.containsKey(id)) {
            actions.add(newWait(id, settings.retryTimeout()));
        }
        return actions;
    }

    private List<BroadcastAction> tell(String address) {
        List<BroadcastAction> actions = new ArrayList<>();
        links.forEach((peer, link) -> {
            if (peer.toString().equals(address) && !link.untold.isEmpty()) {
                actions.add(new Send(peer, new IHave(link.untold)));
                link.untold = new LinkedHashSet<>();
            }
        });
        return actions;
    }

    @Override
    public Set<Address> eagerPeers() {
        return peers(false);
    }

    @Override
    public Set<Address> lazyPeers() {
        return peers(true);
    }

    private Set<Address> peers(boolean lazy) {
        return links.entrySet().stream()
                .filter(link -> link.getValue().lazy == lazy)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
