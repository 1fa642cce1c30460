package gossipkit.grading.cluster.metrics;

import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** How the crashes of a run are noticed. */
final class Detections implements ClusterState.Follower {

    private final BiPredicate<Integer, Integer> observes;
    private final IntPredicate allAreRight;
    private final List<Detection> all = new ArrayList<>();
    /** Where in the list the crash of a member stands that is being noticed. */
    private final Map<Integer, Integer> open = new HashMap<>();

    /**
     * @param observes whether the belief of the first member about the second counts
     * @param allAreRight whether all beliefs that count about a member are true
     */
    Detections(BiPredicate<Integer, Integer> observes, IntPredicate allAreRight) {
        this.observes = observes;
        this.allAreRight = allAreRight;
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
        if (!observes.test(who, about)) {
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
        if (open.containsKey(member) && allAreRight.test(member)) {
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
