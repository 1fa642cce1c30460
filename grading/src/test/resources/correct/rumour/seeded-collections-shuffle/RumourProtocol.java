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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    private final Map<String, Rumour> rumours = new LinkedHashMap<>();
    private final Map<String, Integer> lives = new LinkedHashMap<>();
    private long round;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        if (!clock.instant().isBefore(rumour.expires()) || rumours.putIfAbsent(rumour.id(), rumour) != null) return Collections.emptyList();
        lives.put(rumour.id(), settings.coolAfter());
        return Collections.singletonList(new Deliver(rumour));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        rumours.values().removeIf(r -> !clock.instant().isBefore(r.expires()));
        lives.keySet().retainAll(rumours.keySet());
        List<Address> shuffled = new ArrayList<>(peers);
        // shuffle wants a Random, so seed one from ours
        Collections.shuffle(shuffled, new Random(random.nextLong()));
        boolean pull = Math.floorMod(++round, settings.pullEvery()) == 0;
        if (!pull && lives.isEmpty()) return Collections.emptyList();
        RumourMessage m = pull ? new Pull(held()) : pushOf(lives.keySet());
        return shuffled.stream().limit(pull ? 1 : settings.fanout()).map(p -> new Send(p, m)).collect(Collectors.toList());
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        Set<String> old = push.rumours().stream().map(Rumour::id).filter(rumours::containsKey).collect(Collectors.toSet());
        List<RumourAction> out = new ArrayList<>();
        push.rumours().forEach(r -> out.addAll(publish(r)));
        if (!old.isEmpty()) out.add(new Send(from, new Known(old)));
        return out;
    }

    private List<RumourAction> handleKnown(Known known) {
        known.ids().forEach(id -> lives.computeIfPresent(id, (k, n) -> n == 1 ? null : n - 1));
        return Collections.emptyList();
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        Set<String> ids = held();
        ids.removeAll(pull.held());
        return ids.isEmpty() ? Collections.emptyList() : Collections.singletonList(new Send(from, pushOf(ids)));
    }

    @Override
    public Set<String> held() { return new LinkedHashSet<>(rumours.keySet()); }

    @Override
    public Set<String> hot() { return new LinkedHashSet<>(lives.keySet()); }

    private Push pushOf(Set<String> ids) { return new Push(ids.stream().limit(settings.maxRumours()).map(rumours::get).toList()); }
}
