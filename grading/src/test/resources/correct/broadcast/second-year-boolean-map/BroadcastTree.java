package gossipkit.exercise.broadcast;

import gossipkit.broadcast.*;
import gossipkit.broadcast.BroadcastAction.*;
import gossipkit.broadcast.BroadcastMessage.*;
import gossipkit.net.*;
import java.util.*;
import java.util.random.*;

public class BroadcastTree implements BroadcastProtocol {
    private static final String ANNOUNCE = "announce";
    private Address self;
    private BroadcastSettings settings;
    private RandomGenerator random;
    private LinkedHashMap<Address, Boolean> isEager = new LinkedHashMap<>();
    private HashMap<MessageId, Bytes> payloads = new HashMap<>();
    private Queue<MessageId> order = new LinkedList<>();
    private LinkedHashMap<Address, HashSet<MessageId>> waiting = new LinkedHashMap<>();
    private HashMap<String, MessageId> timerIds = new HashMap<>();
    private HashMap<MessageId, ArrayList<Address>> holders = new HashMap<>();
    private boolean timerOn = false;

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = Objects.requireNonNull(self, "self");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.random = Objects.requireNonNull(random, "random");
    }

    public List<BroadcastAction> peerUp(Address peer) {
        if (!peer.equals(self)) isEager.putIfAbsent(peer, true);
        return new ArrayList<>();
    }

    public List<BroadcastAction> peerDown(Address peer) {
        if (peer == null) throw new NullPointerException("peer");
        isEager.remove(peer);
        waiting.remove(peer);
        for (ArrayList<Address> l : holders.values()) l.remove(peer);
        return new ArrayList<>();
    }

    public List<BroadcastAction> broadcast(Bytes payload) {
        if (payload == null) throw new NullPointerException("payload");
        return handleMessage(self, new Gossip(new MessageId(self, Math.abs(random.nextLong())), payload));
    }

    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        if (from == null || message == null) throw new NullPointerException();
        ArrayList<BroadcastAction> res = new ArrayList<>();
        if (message instanceof Gossip) {
            Gossip g = (Gossip) message;
            if (payloads.containsKey(g.id())) {
                isEager.replace(from, false);
                res.add(new Send(from, new Prune()));
                return res;
            }
            isEager.replace(from, true);
            payloads.put(g.id(), g.payload());
            order.add(g.id());
            if (order.size() > settings.maxRemembered()) payloads.remove(order.poll());
            if (holders.containsKey(g.id())) holders.get(g.id()).clear();
            res.add(new Deliver(g.id(), g.payload()));
            for (Address p : isEager.keySet()) {
                if (p.equals(from)) continue;
                if (isEager.get(p)) { res.add(new Send(p, g)); continue; }
                if (!waiting.containsKey(p)) waiting.put(p, new HashSet<>());
                waiting.get(p).add(g.id());
                if (!timerOn) res.add(new ScheduleTimer(ANNOUNCE, settings.announceDelay()));
                timerOn = true;
            }
        } else if (message instanceof IHave) {
            for (MessageId id : ((IHave) message).ids()) {
                if (payloads.containsKey(id)) continue;
                if (!holders.containsKey(id)) {
                    holders.put(id, new ArrayList<>());
                    timerIds.put("graft_" + id, id);
                    res.add(new ScheduleTimer("graft_" + id, settings.graftTimeout()));
                }
                if (!holders.get(id).contains(from)) holders.get(id).add(from);
            }
        } else if (message instanceof Graft) {
            MessageId id = ((Graft) message).id();
            isEager.replace(from, true);
            if (payloads.get(id) != null) res.add(new Send(from, new Gossip(id, payloads.get(id))));
        } else {
            isEager.replace(from, false);
        }
        return res;
    }

    public List<BroadcastAction> handleTimer(String name) {
        ArrayList<BroadcastAction> res = new ArrayList<>();
        if (name.equals(ANNOUNCE)) {
            for (Address p : waiting.keySet()) res.add(new Send(p, new IHave(waiting.get(p))));
            waiting.clear();
            timerOn = false;
        } else if (timerIds.containsKey(name)) {
            MessageId id = timerIds.get(name);
            if (holders.get(id).isEmpty()) {
                holders.remove(timerIds.remove(name));
            } else {
                Address p = holders.get(id).remove(0);
                isEager.replace(p, true);
                res.add(new Send(p, new Graft(id)));
                res.add(new ScheduleTimer(name, settings.retryTimeout()));
            }
        }
        return res;
    }

    private Set<Address> peers(Boolean eager) {
        Set<Address> s = new LinkedHashSet<>();
        for (Map.Entry<Address, Boolean> e : isEager.entrySet()) if (e.getValue().equals(eager)) s.add(e.getKey());
        return s;
    }

    public Set<Address> eagerPeers() { return peers(Boolean.TRUE); }
    public Set<Address> lazyPeers() { return peers(Boolean.FALSE); }
}
