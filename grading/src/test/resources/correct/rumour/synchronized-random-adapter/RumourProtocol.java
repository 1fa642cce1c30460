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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    private static final Logger LOG = Logger.getLogger(RumourProtocol.class.getSimpleName());
    private final Map<String, Rumour> all = Collections.synchronizedMap(new TreeMap<>());
    private final Map<String, AtomicInteger> heat = new ConcurrentSkipListMap<>();
    private final AtomicLong ticks = new AtomicLong();
    private final Random legacy;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
        // Collections.shuffle needs a java.util.Random; this one only delegates.
        legacy = new Random(0) {
            @Override protected int next(int bits) { return random.nextInt() >>> (32 - bits); }
        };
    }

    @Override
    public synchronized List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        if (all.containsKey(rumour.id()) || !rumour.expires().isAfter(clock.instant())) return List.of();
        all.put(rumour.id(), rumour);
        heat.put(rumour.id(), new AtomicInteger(settings.coolAfter()));
        LOG.fine("new rumour " + rumour);
        return List.of(new Deliver(rumour));
    }

    @Override
    public synchronized List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        all.entrySet().removeIf(e -> !e.getValue().expires().isAfter(clock.instant()));
        heat.keySet().removeIf(id -> !all.containsKey(id));
        List<Address> order = new Vector<>(peers);
        Collections.shuffle(order, legacy);
        if (ticks.incrementAndGet() % settings.pullEvery() == 0) return order.isEmpty() ? List.of() : List.of(new Send(order.get(0), new Pull(held())));
        List<RumourAction> out = new CopyOnWriteArrayList<>();
        List<Rumour> news = heat.keySet().stream().limit(settings.maxRumours()).map(all::get).toList();
        if (!news.isEmpty()) order.subList(0, Integer.min(order.size(), settings.fanout())).forEach(p -> out.add(new Send(p, new Push(news))));
        return out;
    }

    @Override
    public synchronized List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        Set<String> old = new CopyOnWriteArraySet<>();
        push.rumours().forEach(r -> { if (all.containsKey(r.id())) old.add(r.id()); });
        Queue<RumourAction> out = new ConcurrentLinkedQueue<>();
        push.rumours().forEach(r -> out.addAll(publish(r)));
        if (!old.isEmpty()) out.add(new Send(from, new Known(old)));
        return List.copyOf(out);
    }

    private List<RumourAction> handleKnown(Known known) {
        for (String id : known.ids()) if (heat.containsKey(id) && heat.get(id).decrementAndGet() == 0) heat.remove(id);
        return List.of();
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        List<Rumour> rest = all.values().stream().filter(r -> !pull.held().contains(r.id())).limit(settings.maxRumours()).toList();
        return rest.isEmpty() ? List.of() : List.of(new Send(from, new Push(rest)));
    }

    @Override
    public synchronized Set<String> held() { return new TreeSet<>(all.keySet()); }

    @Override
    public synchronized Set<String> hot() { return new TreeSet<>(heat.keySet()); }
}
