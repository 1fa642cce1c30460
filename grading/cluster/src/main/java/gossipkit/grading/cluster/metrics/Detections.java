package gossipkit.grading.cluster.metrics;

import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.ProcessState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;

/** How the crashes of a run are noticed. */
final class Detections implements ClusterState.Follower {

    /** A crash, and since when each observer has doubted the member without taking that back. */
    private static final class Crash {
        private final int member;
        private final long atMillis;
        private final Map<Integer, Long> suspecting = new HashMap<>();
        private final Map<Integer, Long> burying = new HashMap<>();
        private OptionalLong knownAt = OptionalLong.empty();
        private OptionalLong restartedAt = OptionalLong.empty();

        Crash(int member, long atMillis) {
            this.member = member;
            this.atMillis = atMillis;
        }

        void notice(int who, Belief belief, long nowMillis) {
            switch (belief) {
                case SUSPECT -> {
                    suspecting.putIfAbsent(who, nowMillis);
                    burying.remove(who);
                }
                case DEAD -> burying.putIfAbsent(who, nowMillis);
                case ALIVE, NOTHING, LEFT -> forget(who);
            }
        }

        void forget(int who) {
            suspecting.remove(who);
            burying.remove(who);
        }

        Detection detection() {
            OptionalLong declaredAt = times(burying).min();
            OptionalLong suspectedAt = times(suspecting)
                    .filter(since -> since <= declaredAt.orElse(Long.MAX_VALUE))
                    .min();
            return new Detection(Nodes.name(member + 1), atMillis, suspectedAt, declaredAt, knownAt, restartedAt);
        }

        private static LongStream times(Map<Integer, Long> byObserver) {
            return byObserver.values().stream().mapToLong(Long::longValue);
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
        if (!now.takesPart()) {
            // Its doubts can no longer lead to a death, nor be taken back.
            open.values().forEach(crash -> crash.forget(member));
        }
        if (now == ProcessState.CRASHED) {
            begin(new Crash(member, atMillis));
        } else if (now == ProcessState.RUNNING && open.containsKey(member)) {
            open.remove(member).restartedAt = OptionalLong.of(atMillis);
        }
        // Whoever was not aware of a crash may be gone.
        List.copyOf(open.keySet()).forEach(crashed -> look(crashed, atMillis));
    }

    /** What was a false alarm until now is right from the crash on. */
    private void begin(Crash crash) {
        open.put(crash.member, crash);
        all.add(crash);
        state.members()
                .filter(who -> state.process(who).takesPart() && observes.test(who, crash.member))
                .forEach(who -> crash.notice(who, state.belief(who, crash.member), crash.atMillis));
    }

    @Override
    public void belief(long atMillis, int who, int about, Belief now) {
        if (open.containsKey(about) && state.process(who).takesPart() && observes.test(who, about)) {
            open.get(about).notice(who, now, atMillis);
            look(about, atMillis);
        }
    }

    /** A suspicion that is no belief of the process, such as one in a slow pool. */
    void suspect(long atMillis, int who, int about) {
        if (open.containsKey(about)) {
            open.get(about).suspecting.putIfAbsent(who, atMillis);
        }
    }

    private void look(int member, long nowMillis) {
        if (allAreRight.test(member) && state.up() > 0) {
            open.remove(member).knownAt = OptionalLong.of(nowMillis);
        }
    }

    List<Detection> all() {
        return all.stream().map(Crash::detection).toList();
    }
}
