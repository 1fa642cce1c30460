package gossipkit.exercise.sets;

import gossipkit.sets.Dot;
import gossipkit.sets.SetState;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

final class StateBuilder {
    private final Map<Dot, String> alive = new HashMap<>();
    private final PriorityQueue<Dot> dots = new PriorityQueue<>();
    private Map<String, Long> up = Collections.emptyMap(), down = Collections.emptyMap();

    private StateBuilder() {}
    static StateBuilder create() { return new StateBuilder(); }
    StateBuilder up(Map<String, Long> m) { up = m; return this; }
    StateBuilder down(Map<String, Long> m) { down = m; return this; }
    StateBuilder dead(Dot d) { dots.offer(d); return this; }
    StateBuilder alive(Dot d, String e) { alive.put(d, e); dots.offer(d); return this; }

    SetState build() {
        Map<String, Long> clock = new HashMap<>();
        Set<Dot> cloud = new HashSet<>();
        for (Dot d; (d = dots.poll()) != null; ) {
            if (d.number() - clock.getOrDefault(d.replica(), 0L) == 1) clock.put(d.replica(), d.number()); else cloud.add(d);
        }
        return new SetState(alive, clock, cloud, up, down);
    }
}
