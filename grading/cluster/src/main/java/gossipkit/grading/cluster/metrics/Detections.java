package gossipkit.grading.cluster.metrics;

import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** How the crashes of a run are noticed. */
final class Detections implements ClusterState.Follower {

    /** Whose beliefs count. */
    interface Observers {

        /** Whether that member's belief about the other one counts. */
        boolean include(int who, int about);

        /** Whether all of them are right about that member. */
        boolean areRightAbout(int member);
    }

    private final Observers observers;
    private final List<Detection> all = new ArrayList<>();
    /** Where in the list the crash of a member stands that is being noticed. */
    private final Map<Integer, Integer> open = new HashMap<>();

    /** By all members. */
    Detections(ClusterState state) {
        this(new Observers() {
            @Override
            public boolean include(int who, int about) {
                return true;
            }

            @Override
            public boolean areRightAbout(int member) {
                return state.wrongAbout(member) == 0;
            }
        });
    }

    Detections(Observers observers) {
        this.observers = observers;
    }

    @Override
    public void process(long atMillis, int member, ProcessState now) {
        if (now == ProcessState.CRASHED) {
            open.put(member, all.size());
            all.add(Detection.of("node" + (member + 1), atMillis));
        } else if (now == ProcessState.RUNNING) {
            update(member, detection -> detection.restart(atMillis));
            open.remove(member);
        }
        // Whoever was not aware of a crash may be gone.
        List.copyOf(open.keySet()).forEach(crashed -> look(crashed, atMillis));
    }

    @Override
    public void belief(long atMillis, int who, int about, Belief now) {
        if (!observers.include(who, about)) {
            return;
        }
        if (now == Belief.SUSPECT) {
            update(about, detection -> detection.suspect(atMillis));
        } else if (now == Belief.DEAD) {
            update(about, detection -> detection.declare(atMillis));
        }
        look(about, atMillis);
    }

    private void look(int member, long nowMillis) {
        if (open.containsKey(member) && observers.areRightAbout(member)) {
            update(member, detection -> detection.know(nowMillis));
            open.remove(member);
        }
    }

    private void update(int member, UnaryOperator<Detection> change) {
        Integer place = open.get(member);
        if (place != null) {
            all.set(place, change.apply(all.get(place)));
        }
    }

    List<Detection> all() {
        return List.copyOf(all);
    }
}
