package gossipkit.exercise.rumour;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourAction.Send;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    private final Map<String, Tracked> byId = new LinkedHashMap<>();
    private final Queue<Tracked> byExpiry = new PriorityQueue<>(new Comparator<Tracked>() {
        @Override public int compare(Tracked a, Tracked b) { return a.getRumour().expires().compareTo(b.getRumour().expires()); }
    });
    private int untilPull;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
        untilPull = settings.pullEvery();
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        if (byId.containsKey(rumour.id()) || over(rumour)) return new LinkedList<>();
        Tracked t = new Tracked(rumour);
        byId.put(rumour.id(), t);
        byExpiry.offer(t);
        return new LinkedList<>(Arrays.asList(new Deliver(rumour)));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        while (!byExpiry.isEmpty() && over(byExpiry.element().getRumour())) byId.remove(byExpiry.remove().getRumour().id());
        assert byId.size() == byExpiry.size() : "out of step";
        if (--untilPull == 0) {
            untilPull = settings.pullEvery();
            return send(peers, 1, new Pull(held()));
        }
        return hot().isEmpty() ? new LinkedList<>() : send(peers, settings.fanout(), pack(hot()));
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        Set<String> before = new TreeSet<>();
        List<RumourAction> out = new LinkedList<>();
        for (Rumour r : push.rumours()) if (byId.containsKey(r.id())) before.add(r.id());
        for (ListIterator<Rumour> it = push.rumours().listIterator(); it.hasNext(); ) out.addAll(publish(it.next()));
        if (!before.isEmpty()) out.add(0, new Send(from, new Known(before)));
        return out;
    }

    private List<RumourAction> handleKnown(Known known) {
        for (String id : known.ids()) if (byId.get(id) != null) byId.get(id).strike(settings.coolAfter());
        return new LinkedList<>();
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        Set<String> ids = held();
        ids.removeIf(pull.held()::contains);
        return ids.isEmpty() ? new LinkedList<>() : Arrays.asList(new Send(from, pack(ids)));
    }

    @Override
    public Set<String> held() { return ids(EnumSet.allOf(Temperature.class)); }

    @Override
    public Set<String> hot() { return ids(EnumSet.of(Temperature.HOT)); }

    private boolean over(Rumour r) { return clock.instant().compareTo(r.expires()) >= 0; }

    private Set<String> ids(Set<Temperature> wanted) {
        Set<String> ids = new TreeSet<>();
        byId.forEach((id, t) -> { if (wanted.contains(t.getTemperature())) ids.add(id); });
        return ids;
    }

    private Push pack(Set<String> ids) {
        List<Rumour> l = new ArrayList<>();
        for (String id : ids) if (l.size() < settings.maxRumours()) l.add(byId.get(id).getRumour());
        return new Push(l);
    }

    private List<RumourAction> send(List<Address> peers, int n, RumourMessage m) {
        Address[] a = peers.toArray(Address[]::new);
        List<RumourAction> out = new ArrayList<>();
        for (int i = 0; i < n && i < a.length; i++) {
            int j = random.nextInt(i, a.length);
            out.add(new Send(a[j], m));
            a[j] = a[i];
        }
        return out;
    }
}
