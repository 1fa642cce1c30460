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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

public final class RumourProtocol implements Rumours {
    private final RumourSettings settings;
    /** The only source of randomness that you may use. */
    private final RandomGenerator random;
    /** The only clock that you may read. */
    private final InstantSource clock;
    private final Map<String, Rumour> held = new LinkedHashMap<>();
    private final Bag<String> strikes = new Bag<>();
    private final SplittableRandom dice;
    private int phase;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
        dice = new SplittableRandom(random.nextLong());
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        if (held.containsKey(rumour.id())) return List.of();
        if (!clock.instant().isBefore(rumour.expires())) {
            System.out.println("too late: " + rumour.id()); // TODO remove before handing in
            return List.of();
        }
        held.put(rumour.id(), rumour);
        return List.of(new Deliver(rumour));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        for (Rumour r : List.copyOf(held.values())) {
            if (!clock.instant().isBefore(r.expires())) { held.remove(r.id()); strikes.forget(r.id()); }
        }
        phase = (phase + 1) % settings.pullEvery();
        if (phase == 0) return Util.map(Util.sample(peers, 1, dice), p -> new Send(p, new Pull(held())));
        List<Rumour> news = Util.map(Util.take(hot(), settings.maxRumours()), held::get);
        if (news.isEmpty()) return List.of();
        return Util.map(Util.sample(peers, settings.fanout(), dice), p -> new Send(p, new Push(news)));
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        if (message instanceof Push push) return handlePush(from, push);
        return message instanceof Known known ? handleKnown(known) : handlePull(from, (Pull) message);
    }

    private List<RumourAction> handlePush(Address from, Push push) {
        Set<String> old = Util.filter(Util.map(push.rumours(), Rumour::id), held::containsKey);
        List<RumourAction> out = new ArrayList<>();
        for (Rumour r : push.rumours()) out.addAll(publish(r));
        if (!old.isEmpty()) out.add(new Send(from, new Known(old)));
        return out;
    }

    private List<RumourAction> handleKnown(Known known) {
        Util.filter(known.ids(), held::containsKey).forEach(strikes::add);
        return List.of();
    }

    private List<RumourAction> handlePull(Address from, Pull pull) {
        List<String> ids = Util.take(Util.filter(held.keySet(), id -> !pull.held().contains(id)), settings.maxRumours());
        return ids.isEmpty() ? List.of() : List.of(new Send(from, new Push(Util.map(ids, held::get))));
    }

    @Override
    public Set<String> held() { return Util.filter(held.keySet(), id -> true); }

    @Override
    public Set<String> hot() { return Util.filter(held.keySet(), id -> strikes.count(id) < settings.coolAfter()); }
}
