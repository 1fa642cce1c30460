package gossipkit.exercise.rumour;

import gossipkit.net.*;
import gossipkit.rumour.*;
import gossipkit.rumour.RumourAction.*;
import gossipkit.rumour.RumourMessage.*;
import java.time.*;
import java.util.*;
import java.util.random.*;
import java.util.stream.*;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    /** Run with -Drumour.trace=true to see what happens. */
    private static final boolean TRACE = Boolean.getBoolean("rumour.trace");
    private static final List<RumourAction> NOTHING = Collections.unmodifiableList(new ArrayList<>());
    private final TreeMap<String, Rumour> hot = new TreeMap<>(), cold = new TreeMap<>();
    private final HashMap<String, int[]> counts = new HashMap<>();
    private long t;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        if (holds(rumour.id()) || !clock.instant().isBefore(rumour.expires())) return NOTHING;
        hot.put(rumour.id(), rumour);
        counts.put(rumour.id(), new int[] {0});
        trace("heard", rumour);
        return List.of(new Deliver(rumour));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        for (var m : List.of(hot, cold)) m.values().removeIf(r -> !clock.instant().isBefore(r.expires()));
        counts.keySet().retainAll(hot.keySet());
        boolean pull = t++ % settings.pullEvery() == settings.pullEvery() - 1;
        if (!pull && hot.isEmpty()) return NOTHING;
        RumourMessage m = pull ? new Pull(held()) : new Push(hot.values().stream().limit(settings.maxRumours()).toList());
        // selection sampling
        var out = new ArrayList<RumourAction>();
        int need = pull ? 1 : settings.fanout(), left = peers.size();
        for (Address p : peers) if (random.nextInt(left--) < need - out.size()) out.add(new Send(p, m));
        trace("tick", t, out);
        return out;
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        var old = new TreeSet<String>();
        var out = new ArrayList<RumourAction>();
        for (var r : push.rumours()) if (holds(r.id())) old.add(r.id());
        for (var r : push.rumours()) out.addAll(publish(r));
        if (!old.isEmpty()) Collections.addAll(out, new Send(from, new Known(old)));
        return out;
    }

    private List<RumourAction> handleKnown(Known known) {
        for (var id : known.ids()) if (hot.containsKey(id) && ++counts.get(id)[0] >= settings.coolAfter()) cold.put(id, hot.remove(id));
        return NOTHING;
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        var rest = Stream.concat(hot.values().stream(), cold.values().stream()).filter(r -> !pull.held().contains(r.id()))
                .sorted(Comparator.comparing(Rumour::expires).reversed().thenComparing(Rumour::id)).limit(settings.maxRumours()).toList();
        return rest.isEmpty() ? NOTHING : List.of(new Send(from, new Push(rest)));
    }

    @Override
    public Set<String> held() { return Stream.of(hot, cold).flatMap(m -> m.keySet().stream()).collect(Collectors.toCollection(TreeSet::new)); }

    @Override
    public Set<String> hot() { return new TreeSet<>(hot.keySet()); }

    private boolean holds(String id) { return hot.containsKey(id) || cold.containsKey(id); }

    private void trace(Object... what) {
        if (!TRACE) return;
        System.err.println("[" + Integer.toHexString(System.identityHashCode(this)) + "] " + Arrays.deepToString(what) + System.lineSeparator());
    }
}
