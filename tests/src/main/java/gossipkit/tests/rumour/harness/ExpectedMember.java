package gossipkit.tests.rumour.harness;

import static gossipkit.tests.rumour.harness.Values.nameOf;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What one member should do and hold, by the rules, word for word. It hears of each call together with what came of it.
 * What is over stays here until the next tick, since the member may still have it.
 */
final class ExpectedMember {

    private final RumourSettings settings;
    private final Referee rules;
    private final Rhythm rhythm;
    private final Map<String, Rumour> held = new TreeMap<>();
    /** Of each hot rumour, how often others knew it. */
    private final Map<String, Integer> timesKnown = new TreeMap<>();
    /** What the last call has cooled. */
    private final Set<String> justCooled = new HashSet<>();

    /** When each rumour that it has heard expires, for a report. */
    private final Map<String, Instant> ends = new HashMap<>();

    ExpectedMember(RumourSettings settings, Referee rules) {
        this.settings = settings;
        this.rules = rules;
        this.rhythm = new Rhythm(settings.pullEvery());
    }

    void publishes(Rumour rumour, Instant now, Actions actions) {
        rules.demand(actions.sends().isEmpty(), () -> "nothing to be sent before the next tick", actions, "H3");
        hears(List.of(rumour), now, actions);
    }

    void gets(Address from, Push push, Instant now, Actions actions) {
        rules.demand(
                actions.sends().size() == actions.sends(Known.class).size(),
                () -> "no news to be passed on before the next tick",
                actions,
                "H3");
        Set<String> known = new TreeSet<>(held.keySet());
        known.retainAll(ids(push, rumour -> !isOver(rumour, now)));
        hears(push.rumours(), now, actions);
        rules.demand(
                isAnswered(from, known, ids(push, rumour -> isOver(rumour, now)), actions),
                () -> known.isEmpty()
                        ? "no answer, since all of it is news"
                        : "Known" + Contrast.text(known, actions.ids()) + " to " + nameOf(from),
                actions,
                "K1");
    }

    /** @param free what an answer may or may not name */
    private static boolean isAnswered(Address from, Set<String> known, Set<String> free, Actions actions) {
        List<Known> answers = actions.messages(Known.class);
        if (answers.isEmpty()) {
            return known.isEmpty();
        }
        Set<String> named = answers.get(0).ids();
        Set<String> allowed = new HashSet<>(known);
        allowed.addAll(free);
        return actions.receivers(Known.class).equals(List.of(from))
                && !named.isEmpty()
                && named.containsAll(known)
                && allowed.containsAll(named);
    }

    private static Set<String> ids(Push push, Predicate<Rumour> which) {
        return push.rumours().stream().filter(which).map(Rumour::id).collect(Collectors.toSet());
    }

    private void hears(List<Rumour> rumours, Instant now, Actions actions) {
        Map<Rumour, Integer> delivered = new HashMap<>();
        actions.delivered().forEach(rumour -> delivered.merge(rumour, 1, Integer::sum));
        for (Rumour rumour : rumours) {
            int times = delivered.getOrDefault(rumour, 0);
            ends.put(rumour.id(), held.getOrDefault(rumour.id(), rumour).expires());
            if (isOver(rumour, now)) {
                rules.demand(times == 0, () -> "no delivery of " + rumour + ", which is over", actions, "E1");
            } else if (held.containsKey(rumour.id())) {
                rules.demand(times == 0, () -> "no second delivery of " + rumour, actions, "H2");
            } else {
                rules.demand(times == 1, () -> "one delivery of " + rumour + ", as it came", actions, "H1");
                held.put(rumour.id(), rumour);
                timesKnown.put(rumour.id(), 0);
            }
        }
        rules.demand(
                new HashSet<>(rumours).containsAll(delivered.keySet()),
                () -> "deliveries of nothing but " + rumours,
                actions,
                "H1");
    }

    void gets(Known known, Actions actions) {
        rules.demand(actions.all().isEmpty(), () -> "nothing to come of a Known", actions, "H3");
        for (String id : known.ids()) {
            if (timesKnown.containsKey(id) && timesKnown.merge(id, 1, Integer::sum) >= settings.coolAfter()) {
                timesKnown.remove(id);
                justCooled.add(id);
            }
        }
    }

    void gets(Address from, Pull pull, Instant now, Actions actions) {
        tellsTheTruth(actions);
        Set<String> missing = new TreeSet<>(held.keySet());
        missing.removeAll(pull.held());
        Set<String> living = new TreeSet<>(missing);
        living.removeIf(id -> isOver(held.get(id), now));
        boolean answered = actions.all().size() == 1
                && actions.receivers(Push.class).equals(List.of(from))
                && isPart(actions.messages(Push.class).get(0), missing, living);
        rules.demand(
                answered || living.isEmpty() && actions.all().isEmpty(),
                () -> living.isEmpty()
                        ? "no answer, since nothing is missing"
                        : "Push" + some(living, actions) + " to " + nameOf(from),
                actions,
                "Q2");
    }

    private void tellsTheTruth(Actions actions) {
        for (Push push : actions.messages(Push.class)) {
            for (Rumour told : push.rumours()) {
                Rumour came = held.getOrDefault(told.id(), told);
                rules.demand(told.equals(came), () -> told + " to be told on as it came", "another text or end", "H1");
            }
        }
    }

    /** Whether a Push has what it should, or as much of it as fits. */
    private boolean isPart(Push push, Set<String> may, Set<String> must) {
        Set<String> ids = ids(push, rumour -> true);
        return !ids.isEmpty()
                && ids.size() == push.rumours().size()
                && may.containsAll(ids)
                && ids.size() <= settings.maxRumours()
                && (ids.size() == settings.maxRumours() || ids.containsAll(must));
    }

    private String some(Set<String> ids, Actions found) {
        return ids.size() <= settings.maxRumours()
                ? Contrast.text(ids, found.ids())
                : " with " + settings.maxRumours() + " of " + Contrast.text(ids, ids.size());
    }

    void ticks(List<Address> peers, Instant now, Actions actions) {
        held.values().removeIf(rumour -> isOver(rumour, now));
        timesKnown.keySet().retainAll(held.keySet());
        rules.demand(actions.delivered().isEmpty(), () -> "no delivery in a tick", actions, "H2");
        if (peers.isEmpty()) {
            rhythm.lose();
            rules.demand(
                    actions.sends().isEmpty(), () -> "nothing to be sent, since nobody is there", actions, "P1", "Q1");
            return;
        }
        boolean asks = !actions.sends(Pull.class).isEmpty();
        rules.demand(
                rhythm.allows(asks),
                () -> "one Pull in any " + settings.pullEvery() + " ticks in a row",
                actions,
                "Q1");
        if (asks) {
            asks(peers, actions);
        } else {
            tells(peers, actions);
        }
    }

    private void asks(List<Address> peers, Actions actions) {
        rules.demand(
                actions.sends().size() == 1 && peers.containsAll(actions.receivers(Pull.class)),
                () -> "one Pull to one peer, and nothing else",
                actions,
                "Q1");
        Set<String> named = actions.messages(Pull.class).get(0).held();
        rules.demand(
                named.equals(held.keySet()),
                () -> "Pull" + Contrast.text(held.keySet(), named),
                actions,
                held.keySet().containsAll(named) ? "Q1" : "E2",
                "Q1");
    }

    private void tells(List<Address> peers, Actions actions) {
        Set<String> named = actions.ids();
        rules.demand(held.keySet().containsAll(named), () -> "no Push of what is over", actions, "E2");
        List<Address> told = actions.receivers(Push.class);
        int expected = timesKnown.isEmpty() ? 0 : Math.min(settings.fanout(), peers.size());
        rules.demand(
                actions.sends().size() == expected && areDifferentPeers(told, peers, expected),
                () -> expected == 0
                        ? "nothing to be sent, since nothing is hot"
                        : "Pushes to different peers: " + expected,
                actions,
                "P1");
        tellsTheTruth(actions);
        for (Push push : actions.messages(Push.class)) {
            rules.demand(
                    isPart(push, timesKnown.keySet(), timesKnown.keySet()),
                    () -> "Push" + some(timesKnown.keySet(), actions) + ", which is hot",
                    actions,
                    "P2");
        }
    }

    private static boolean areDifferentPeers(List<Address> told, List<Address> peers, int count) {
        Set<Address> different = new HashSet<>(told);
        return different.size() == count && new HashSet<>(peers).containsAll(different);
    }

    /** Compares what the member says of itself after a call. */
    void shows(Set<String> heldNow, Set<String> hotNow, Instant now) {
        if (!held.keySet().equals(heldNow) || !timesKnown.keySet().equals(hotNow)) {
            new ExpectedViews(rules, held, timesKnown, justCooled).compare(heldNow, hotNow, now);
        }
        justCooled.clear();
    }

    Holdings holdings(String name, Set<String> heldNow, Set<String> hotNow, Instant now) {
        return new ExpectedViews(rules, held, timesKnown, justCooled).holdings(name, ends, heldNow, hotNow, now);
    }

    static boolean isOver(Rumour rumour, Instant now) {
        return !now.isBefore(rumour.expires());
    }
}
