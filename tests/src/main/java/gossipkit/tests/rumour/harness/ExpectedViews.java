package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says which rule a member breaks whose views differ from what it should hold.
 *
 * @param timesKnown has the hot ones as its keys
 * @param justCooled what the last call has cooled
 */
record ExpectedViews(Referee rules, Map<String, Rumour> held, Map<String, Integer> timesKnown, Set<String> justCooled) {

    void compare(Set<String> heldNow, Set<String> hotNow, Instant now) {
        for (Rumour rumour : held.values()) {
            String id = rumour.id();
            boolean hot = timesKnown.containsKey(id);
            if (!ExpectedMember.isOver(rumour, now)) {
                rules.demand(
                        heldNow.contains(id),
                        () -> Contrast.element(id) + " to be held",
                        heldNow,
                        hot ? "V1" : "C2",
                        "V1",
                        "E2");
                rules.demand(
                        !hot || hotNow.contains(id), () -> Contrast.element(id) + " to be hot", hotNow, "C1", "V1");
            }
            rules.demand(
                    hot || !hotNow.contains(id),
                    () -> Contrast.element(id) + " to be cold",
                    "hot",
                    justCooled.contains(id) ? "C1" : "C2",
                    "V1");
        }
        for (Set<String> view : List.of(heldNow, hotNow)) {
            for (String id : view) {
                rules.demand(held.containsKey(id), () -> "no " + Contrast.element(id) + " in a view", view, "E2", "V1");
            }
        }
    }

    /**
     * Those views beside what they should be. A rumour that is over may be there until the next tick, or gone.
     *
     * @param ends of the rumours that the member was given
     */
    Holdings holdings(String name, Map<String, Instant> ends, Set<String> heldNow, Set<String> hotNow, Instant now) {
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
                notes.put(id, Values.expiry(end, now) + (known == 0 ? "" : "; Known so far: " + known));
            }
        });
        return Holdings.of(name, found, expected).withNotes(notes);
    }
}
