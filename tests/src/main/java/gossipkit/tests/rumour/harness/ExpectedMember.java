package gossipkit.tests.rumour.harness;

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
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What one member should do and hold, by the rules, word for word. It hears of each call together with what came of it.
 * What is over stays here until the next tick, since the member may still have it.
 */
final class ExpectedMember {

    private final RumourSettings settings;
    private final Rhythm rhythm;
    private final Map<String, Rumour> held = new TreeMap<>();
    /** Of each hot rumour, how often others knew it. */
    private final Map<String, Integer> timesKnown = new TreeMap<>();
    /** What the last call has cooled. */
    private final Set<String> justCooled = new HashSet<>();

    /** When each rumour that it has heard expires, for a report. */
    private final Map<String, Instant> ends = new HashMap<>();

    private Referee rules;

    ExpectedMember(RumourSettings settings, Referee rules) {
        this.settings = settings;
        this.rules = rules;
        this.rhythm = new Rhythm(settings.pullEvery());
    }

    /** From now on, that referee hears the findings. Earlier ticks say nothing about the next one. */
    void reportTo(Referee referee) {
        rules = referee;
        rhythm.lose();
    }

    void publishes(Rumour rumour, Instant now, Actions actions) {
        rules.demand(actions.sends().isEmpty(), () -> "no Send from publish", actions, "H3.publish-sends-nothing");
        hears(List.of(rumour), now, actions);
    }

    void gets(Address from, Push push, Instant now, Actions actions) {
        rules.demand(
                actions.sends().size() == actions.sends(Known.class).size(),
                () -> "no Push and no Pull before the next tick",
                actions,
                "H3.a-push-is-not-passed-on");
        Set<String> known = ids(push, rumour -> !isOver(rumour, now) && held.containsKey(rumour.id()));
        Set<String> news = ids(push, rumour -> !isOver(rumour, now) && !held.containsKey(rumour.id()));
        hears(push.rumours(), now, actions);
        messages(actions).checkAnswerToPush(from, push, known, news);
    }

    private ExpectedMessages messages(Actions actions) {
        return new ExpectedMessages(settings, rules, held, timesKnown.keySet(), actions);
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
            String id = Contrast.element(rumour.id());
            if (isOver(rumour, now)) {
                rules.demand(
                        times == 0,
                        () -> "no Deliver of " + id + ", which " + Values.expiry(rumour.expires(), now),
                        actions,
                        "E1.not-delivered-when-over");
            } else if (held.containsKey(rumour.id())) {
                String clause = timesKnown.containsKey(rumour.id()) ? "H2.no-second-delivery" : "H2.cold-is-not-new";
                rules.demand(times == 0, () -> "no second Deliver of " + id, actions, clause);
            } else {
                if (times != 1) {
                    misdelivers(rumour, times, actions);
                }
                held.put(rumour.id(), rumour);
                timesKnown.put(rumour.id(), 0);
            }
        }
        rules.demand(
                new HashSet<>(rumours).containsAll(delivered.keySet()),
                () -> "no Deliver of anything but " + rumours + ", unchanged",
                actions,
                "H1.only-what-came");
    }

    private void misdelivers(Rumour rumour, int times, Actions actions) {
        for (Rumour other : actions.delivered()) {
            rules.demand(
                    !other.id().equals(rumour.id()) || other.equals(rumour),
                    () -> "a Deliver of " + Values.contrast(rumour, other),
                    Values.contrast(other, rumour),
                    "H1.delivered-as-it-came");
        }
        rules.demand(
                false,
                () -> "one Deliver of " + Contrast.element(rumour.id()) + ", which is new",
                actions,
                times == 0 ? "H1.news-is-delivered" : "H1.only-what-came");
    }

    void gets(Known known, Actions actions) {
        rules.demand(actions.all().isEmpty(), () -> "no action for a Known", actions, "H3.a-known-gets-no-answer");
        for (String id : known.ids()) {
            if (timesKnown.containsKey(id) && timesKnown.merge(id, 1, Integer::sum) >= settings.coolAfter()) {
                timesKnown.remove(id);
                justCooled.add(id);
            }
        }
    }

    void gets(Address from, Pull pull, Instant now, Actions actions) {
        messages(actions).checkAnswerToPull(from, pull, rumour -> isOver(rumour, now));
    }

    void ticks(List<Address> peers, Instant now, Actions actions) {
        held.values().removeIf(rumour -> isOver(rumour, now));
        timesKnown.keySet().retainAll(held.keySet());
        rules.demand(actions.delivered().isEmpty(), () -> "no Deliver", actions, "H2.a-tick-delivers-nothing");
        if (peers.isEmpty()) {
            rhythm.lose();
            rules.demand(
                    actions.sends().isEmpty(),
                    () -> "no Send, because the list of peers is empty",
                    actions,
                    "P1.only-peers-of-this-tick",
                    "Q1.one-pull-and-nothing-else");
            return;
        }
        boolean asks = !actions.sends(Pull.class).isEmpty();
        rules.demand(
                rhythm.allows(asks),
                () -> (asks ? "no Pull yet" : "a Pull in this tick") + ", because pullEvery is " + settings.pullEvery(),
                actions,
                asks ? "Q1.not-too-often" : "Q1.a-pull-is-due");
        if (asks) {
            messages(actions).checkPullTick(peers);
        } else {
            messages(actions).checkPushTick(peers);
        }
    }

    /** Compares what the member says of itself after a call. */
    void shows(Set<String> heldNow, Set<String> hotNow, Instant now) {
        if (!held.keySet().equals(heldNow) || !timesKnown.keySet().equals(hotNow)) {
            new ExpectedViews(settings, rules, held, timesKnown, justCooled, ends).compare(heldNow, hotNow, now);
        }
        justCooled.clear();
    }

    Holdings holdings(String name, Set<String> heldNow, Set<String> hotNow, Instant now) {
        return new ExpectedViews(settings, rules, held, timesKnown, justCooled, ends)
                .holdings(name, heldNow, hotNow, now);
    }

    static boolean isOver(Rumour rumour, Instant now) {
        return !now.isBefore(rumour.expires());
    }
}
