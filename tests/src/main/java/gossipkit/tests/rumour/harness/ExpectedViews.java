package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Compares {@code held()} and {@code hot()} of a "rumour" member with the model, and reports each broken clause.
 *
 * @param timesKnown for the id of each hot (still pushed) rumour, how many Knowns ("I knew that") have named it
 * @param justCooled the ids of the rumours that the last call has made cold, which means held but not pushed
 * @param ends the expiry of each rumour that the member was given
 */
record ExpectedViews(
        RumourSettings settings,
        Referee rules,
        Map<String, Rumour> held,
        Map<String, Integer> timesKnown,
        Set<String> justCooled,
        Map<String, Instant> ends) {

    /** Where a demand names several clauses, the referee blames the first one that it judges. */
    void compare(Set<String> heldNow, Set<String> hotNow, Instant now) {
        String heldText = Contrast.text(heldNow, held.keySet());
        String hotText = Contrast.text(hotNow, timesKnown.keySet());
        for (Rumour rumour : held.values()) {
            String id = rumour.id();
            boolean hot = timesKnown.containsKey(id);
            String name = Contrast.element(id);
            if (!ExpectedMember.isOver(rumour, now)) {
                rules.demand(
                        heldNow.contains(id),
                        () -> name + " in held()",
                        heldText,
                        hot ? "V1.held-names-all" : "C2.cold-is-still-held",
                        "V1.held-names-all",
                        "E2.kept-until-over");
                int times = timesKnown.getOrDefault(id, 0);
                rules.demand(
                        !hot || hotNow.contains(id),
                        () -> name + " in hot()" + knownsText(times),
                        hotText,
                        times == 0 ? "C1.only-a-known-cools" : "C1.hot-until-cool-after",
                        "V1.hot-names-the-hot");
            }
            boolean cooled = justCooled.contains(id);
            rules.demand(
                    hot || !hotNow.contains(id),
                    () -> "no " + name + " in hot()"
                            + (cooled ? knownsText(settings.coolAfter()) : ", because it is cold"),
                    hotText,
                    cooled ? "C1.cold-at-cool-after" : "C2.cold-stays-cold",
                    "V1.hot-names-the-hot");
        }
        demandOnlyHeld("held()", heldNow, now);
        demandOnlyHeld("hot()", hotNow, now);
    }

    private String knownsText(int times) {
        return " (Knowns that named it while it was hot: " + times + ", coolAfter: " + settings.coolAfter() + ")";
    }

    private void demandOnlyHeld(String view, Set<String> ids, Instant now) {
        for (String id : ids) {
            if (!held.containsKey(id)) {
                Instant end = ends.get(id);
                String why = end == null ? ": no such rumour came" : ": it " + Values.expiry(end, now);
                rules.demand(
                        false,
                        () -> "no " + Contrast.element(id) + " in " + view + why,
                        Contrast.text(ids, held.keySet()),
                        end == null ? "V1.only-what-is-held" : "E2.forgotten-when-over",
                        "V1.only-what-is-held");
            }
        }
    }

    /** Returns the actual and the expected state for a report. An expired rumour may stay until the next tick. */
    Holdings holdings(String name, Set<String> heldNow, Set<String> hotNow, Instant now) {
        Map<String, String> found = new HashMap<>();
        heldNow.forEach(id -> found.put(id, "cold"));
        hotNow.forEach(id -> found.put(id, heldNow.contains(id) ? "hot" : "hot, but not in held()"));
        Map<String, String> expected = new HashMap<>();
        Map<String, String> notes = new HashMap<>();
        held.forEach((id, rumour) -> {
            boolean over = ExpectedMember.isOver(rumour, now);
            if (!over || found.containsKey(id)) {
                expected.put(id, over ? found.get(id) : timesKnown.containsKey(id) ? "hot" : "cold");
            }
        });
        ends.forEach((id, end) -> {
            if (expected.containsKey(id) || found.containsKey(id)) {
                int known = timesKnown.getOrDefault(id, 0);
                notes.put(id, Values.expiry(end, now) + (known == 0 ? "" : "; Knowns since it came: " + known));
            }
        });
        return Holdings.of(name, found, expected).withNotes(notes);
    }
}
