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
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * As slow as a learner's class is likely to be. It has a list of rumours and a list of answers, and no counters. It
 * builds held() to find out whether it holds a rumour, and works out anew for each peer what is hot.
 */
public final class RumourProtocol implements Rumours {

    private final RumourSettings settings;
    private final RandomGenerator random;
    private final InstantSource clock;
    private final List<Rumour> rumours = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private long ticks;

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        if (isOver(rumour) || held().contains(rumour.id())) {
            return List.of();
        }
        rumours.add(rumour);
        return List.of(new Deliver(rumour));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        List<Address> left = new ArrayList<>(peers);
        for (Rumour over : select(this::isOver)) {
            rumours.remove(over);
            answers.removeIf(over.id()::equals);
        }
        ticks++;
        if (ticks % settings.pullEvery() == 0) {
            return left.isEmpty() ? List.of() : List.of(new Send(draw(left), new Pull(held())));
        }
        List<RumourAction> actions = new ArrayList<>();
        while (actions.size() < settings.fanout() && !left.isEmpty() && !hot().isEmpty()) {
            actions.add(new Send(draw(left), push(select(this::isHot))));
        }
        return actions;
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from);
        if (message instanceof Push push) {
            return hear(from, push);
        } else if (message instanceof Known known) {
            known.ids().stream().filter(id -> held().contains(id)).forEach(answers::add);
            return List.of();
        }
        Set<String> named = ((Pull) message).held();
        List<Rumour> missing = select(rumour -> !named.contains(rumour.id()));
        return missing.isEmpty() ? List.of() : List.of(new Send(from, push(missing)));
    }

    private List<RumourAction> hear(Address from, Push push) {
        List<RumourAction> actions = new ArrayList<>();
        Set<String> known = new TreeSet<>();
        for (Rumour rumour : push.rumours()) {
            if (held().contains(rumour.id())) {
                known.add(rumour.id());
            }
            actions.addAll(publish(rumour));
        }
        if (!known.isEmpty()) {
            actions.add(new Send(from, new Known(known)));
        }
        return actions;
    }

    @Override
    public Set<String> held() {
        return ids(rumours);
    }

    @Override
    public Set<String> hot() {
        return ids(select(this::isHot));
    }

    private boolean isHot(Rumour rumour) {
        return answers.stream().filter(id -> id.equals(rumour.id())).count() < settings.coolAfter();
    }

    private boolean isOver(Rumour rumour) {
        return !clock.instant().isBefore(rumour.expires());
    }

    private Address draw(List<Address> left) {
        return left.remove(random.nextInt(left.size()));
    }

    private Push push(List<Rumour> all) {
        return new Push(all.subList(0, Math.min(all.size(), settings.maxRumours())));
    }

    private List<Rumour> select(Predicate<Rumour> which) {
        return rumours.stream().filter(which).toList();
    }

    private static Set<String> ids(List<Rumour> some) {
        Set<String> ids = new TreeSet<>();
        for (Rumour rumour : some) {
            ids.add(rumour.id());
        }
        return ids;
    }
}
