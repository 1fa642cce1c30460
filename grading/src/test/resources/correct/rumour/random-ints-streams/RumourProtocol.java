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
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    private final SortedMap<String, Held> store = new TreeMap<>();
    private final Iterator<Boolean> asks;

    private record Held(Rumour rumour, long strikes) {}

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
        asks = Stream.iterate(1L, n -> n + 1).map(n -> n % settings.pullEvery() == 0).iterator();
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        return Optional.of(rumour).filter(this::fresh).filter(r -> store.putIfAbsent(r.id(), new Held(r, 0)) == null)
                .<RumourAction>map(Deliver::new).stream().toList();
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        store.values().removeIf(h -> !fresh(h.rumour()));
        return asks.next() ? to(peers, 1, new Pull(held()))
                : batch(hot()::contains).map(p -> to(peers, settings.fanout(), p)).orElseGet(List::of);
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        var old = push.rumours().stream().map(Rumour::id).filter(store::containsKey).collect(Collectors.toUnmodifiableSet());
        Stream.Builder<RumourAction> out = Stream.builder();
        push.rumours().stream().map(this::publish).flatMap(List::stream).forEachOrdered(out);
        if (!old.isEmpty()) out.add(new Send(from, new Known(old)));
        return out.build().toList();
    }

    private List<RumourAction> handleKnown(Known known) {
        store.replaceAll((id, h) -> known.ids().contains(id) ? new Held(h.rumour(), h.strikes() + 1) : h);
        return List.of();
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        return batch(Predicate.not(pull.held()::contains)).map(p -> List.<RumourAction>of(new Send(from, p))).orElse(List.of());
    }

    @Override
    public Set<String> held() { return Set.copyOf(store.keySet()); }

    @Override
    public Set<String> hot() { return store.keySet().stream().filter(id -> store.get(id).strikes() < settings.coolAfter()).collect(Collectors.toSet()); }

    private boolean fresh(Rumour r) { return r.expires().isAfter(clock.instant()); }

    private Optional<Push> batch(Predicate<String> wanted) {
        return Optional.of(store.keySet().stream().filter(wanted).limit(settings.maxRumours()).map(store::get).map(Held::rumour).toList())
                .filter(l -> !l.isEmpty()).map(Push::new);
    }

    private List<RumourAction> to(List<Address> peers, int n, RumourMessage m) {
        if (peers.isEmpty()) return List.of();
        return random.ints(0, peers.size()).distinct().limit(Math.min(n, peers.size())).<RumourAction>mapToObj(i -> new Send(peers.get(i), m)).toList();
    }
}
