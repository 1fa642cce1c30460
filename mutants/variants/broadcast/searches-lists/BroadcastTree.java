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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * As slow as a learner's class is likely to be. It has no map: peers, messages, waiting ids and holders are in lists,
 * which it searches from the start. It finds the message of a timer by building the name of each.
 */
public final class BroadcastTree implements BroadcastProtocol {

    private static final String ANNOUNCE = "announce";

    private record Note(Address peer, MessageId id) {}

    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private final List<Address> peers = new ArrayList<>();
    private final List<Address> lazy = new ArrayList<>();
    private final List<Gossip> remembered = new ArrayList<>();
    private final List<Note> waiting = new ArrayList<>();
    private final List<Note> holders = new ArrayList<>();
    private final List<MessageId> awaited = new ArrayList<>();
    private boolean announces;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = self;
        this.settings = settings;
        this.random = random;
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self) && !peers.contains(peer)) {
            peers.add(peer);
        }
        return List.of();
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        peers.remove(Objects.requireNonNull(peer));
        lazy.remove(peer);
        waiting.removeIf(note -> note.peer().equals(peer));
        holders.removeIf(note -> note.peer().equals(peer));
        return List.of();
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload);
        return spread(self, new Gossip(new MessageId(self, random.nextLong()), payload));
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from);
        Objects.requireNonNull(message);
        if (message instanceof Gossip gossip) {
            return hear(from, gossip);
        } else if (message instanceof IHave announcement) {
            return note(from, announcement);
        } else if (message instanceof Graft graft) {
            lazy.remove(from);
            return find(graft.id()).stream()
                    .<BroadcastAction>map(gossip -> new Send(from, gossip))
                    .toList();
        }
        makeLazy(from);
        return List.of();
    }

    private List<BroadcastAction> hear(Address from, Gossip gossip) {
        if (find(gossip.id()).isPresent()) {
            makeLazy(from);
            return List.of(new Send(from, new Prune()));
        }
        lazy.remove(from);
        return spread(from, gossip);
    }

    private List<BroadcastAction> spread(Address from, Gossip gossip) {
        remembered.add(gossip);
        if (remembered.size() > settings.maxRemembered()) {
            remembered.remove(0);
        }
        holders.removeIf(note -> note.id().equals(gossip.id()));
        List<BroadcastAction> actions = new ArrayList<>(List.of(new Deliver(gossip.id(), gossip.payload())));
        for (Address peer : peers) {
            if (lazyPeers().contains(peer)) {
                waiting.add(new Note(peer, gossip.id()));
            } else if (!peer.equals(from)) {
                actions.add(new Send(peer, gossip));
            }
        }
        if (!announces && !waiting.isEmpty()) {
            announces = true;
            actions.add(new ScheduleTimer(ANNOUNCE, settings.announceDelay()));
        }
        return actions;
    }

    private List<BroadcastAction> note(Address from, IHave announcement) {
        List<BroadcastAction> actions = new ArrayList<>();
        for (MessageId id : announcement.ids()) {
            if (find(id).isEmpty() && !holders.contains(new Note(from, id))) {
                holders.add(new Note(from, id));
            }
            if (find(id).isEmpty() && !awaited.contains(id)) {
                awaited.add(id);
                actions.add(new ScheduleTimer(timerOf(id), settings.graftTimeout()));
            }
        }
        return actions;
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        if (name.equals(ANNOUNCE)) {
            return announce();
        }
        return awaited.stream()
                .filter(id -> timerOf(id).equals(name))
                .findFirst()
                .map(this::ask)
                .orElse(List.of());
    }

    private List<BroadcastAction> announce() {
        List<BroadcastAction> actions = new ArrayList<>();
        for (Address peer : peers) {
            Set<MessageId> ids = waiting.stream()
                    .filter(note -> note.peer().equals(peer))
                    .map(Note::id)
                    .collect(Collectors.toSet());
            if (!ids.isEmpty()) {
                actions.add(new Send(peer, new IHave(ids)));
            }
        }
        waiting.clear();
        announces = false;
        return actions;
    }

    private List<BroadcastAction> ask(MessageId id) {
        for (Note holder : holders) {
            if (holder.id().equals(id)) {
                holders.remove(holder);
                lazy.remove(holder.peer());
                return List.of(
                        new Send(holder.peer(), new Graft(id)),
                        new ScheduleTimer(timerOf(id), settings.retryTimeout()));
            }
        }
        awaited.remove(id);
        return List.of();
    }

    private static String timerOf(MessageId id) {
        return "wait for " + id;
    }

    private Optional<Gossip> find(MessageId id) {
        return remembered.stream().filter(gossip -> gossip.id().equals(id)).findFirst();
    }

    private void makeLazy(Address peer) {
        if (eagerPeers().contains(peer)) {
            lazy.add(peer);
        }
    }

    @Override
    public Set<Address> eagerPeers() {
        return peers.stream().filter(peer -> !lazy.contains(peer)).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    @Override
    public Set<Address> lazyPeers() {
        return new LinkedHashSet<>(lazy);
    }
}
