package gossipkit.grading.cluster.metrics;

import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;

/** How the crashes of a run are noticed. */
final class Detections implements ClusterState.Follower {

    private enum Stage {
        SUSPECTED,
        DECLARED,
        KNOWN,
        RESTARTED
    }

    private record Crash(String member, long atMillis, Map<Stage, Long> reached) {

        Detection detection() {
            return new Detection(
                    member, atMillis, at(Stage.SUSPECTED), at(Stage.DECLARED), at(Stage.KNOWN), at(Stage.RESTARTED));
        }

        private OptionalLong at(Stage stage) {
            return reached.containsKey(stage) ? OptionalLong.of(reached.get(stage)) : OptionalLong.empty();
        }
    }

    private final ClusterState state;
    private final BiPredicate<Integer, Integer> observes;
    private final IntPredicate allAreRight;
    private final List<Crash> all = new ArrayList<>();
    /** The crashes that are being noticed, by member. */
    private final Map<Integer, Crash> open = new HashMap<>();

    /**
     * @param observes whether the belief of the first member about the second counts
     * @param allAreRight whether all beliefs that count about a member are true
     */
    Detections(ClusterState state, BiPredicate<Integer, Integer> observes, IntPredicate allAreRight) {
        this.state = state;
        this.observes = observes;
        this.allAreRight = allAreRight;
    }

    @Override
    public void process(long atMillis, int member, ProcessState now) {
        if (now == ProcessState.CRASHED) {
            open.put(member, new Crash(Nodes.name(member + 1), atMillis, new EnumMap<>(Stage.class)));
            all.add(open.get(member));
            // What was a false alarm until now is right from the crash on.
            state.members()
                    .filter(who -> state.process(who).takesPart() && observes.test(who, member))
                    .forEach(who -> notice(member, state.belief(who, member), atMillis));
        } else if (now == ProcessState.RUNNING) {
            reach(member, Stage.RESTARTED, atMillis);
            open.remove(member);
        }
        // Whoever was not aware of a crash may be gone.
        List.copyOf(open.keySet()).forEach(crashed -> look(crashed, atMillis));
    }

    @Override
    public void belief(long atMillis, int who, int about, Belief now) {
        if (observes.test(who, about)) {
            notice(about, now, atMillis);
            look(about, atMillis);
        }
    }

    private void notice(int member, Belief belief, long atMillis) {
        if (belief == Belief.SUSPECT) {
            reach(member, Stage.SUSPECTED, atMillis);
        } else if (belief == Belief.DEAD) {
            reach(member, Stage.DECLARED, atMillis);
        }
    }

    private void look(int member, long nowMillis) {
        if (open.containsKey(member) && allAreRight.test(member)) {
            reach(member, Stage.KNOWN, nowMillis);
            open.remove(member);
        }
    }

    private void reach(int member, Stage stage, long atMillis) {
        if (open.containsKey(member)) {
            open.get(member).reached().putIfAbsent(stage, atMillis);
        }
    }

    List<Detection> all() {
        return all.stream().map(Crash::detection).toList();
    }
}
