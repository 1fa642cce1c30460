package gossipkit.tests.quorum.history;

import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Trial;
import gossipkit.tests.quorum.model.Finding;
import gossipkit.tests.quorum.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** The histories of a grade: directed, then random, then large ones. All checks get the same, and each is played once. */
public final class Histories implements ArbitrarySupplier<List<Move>> {

    /** The tries of a check that plays them. */
    public static final int COUNT = 200;

    private static final int BROADCASTS = 8;
    private static final List<Function<Draw, List<Move>>> PLANS = plans();

    private static List<Function<Draw, List<Move>>> plans() {
        List<Function<Draw, List<Move>>> directed = new ArrayList<>();
        directed.addAll(Collections.nCopies(BROADCASTS, RandomHistory::ofBroadcasts));
        Thresholds.EXTREMES.forEach(change -> directed.add(draw -> Thresholds.extreme(draw, change)));
        for (Twist twist : Twist.ALL) {
            // The first tasks need histories without Readies, which a learner cannot handle yet.
            directed.add(draw -> Thresholds.twistedLate(draw, Math.max(twist.task(), Task.DELIVER), twist));
            directed.add(draw -> twist.task() < Task.DELIVER
                    ? Thresholds.twistedLate(draw, Task.READY, twist)
                    : Thresholds.twistedEarly(draw, twist.task(), twist));
        }
        List<Function<Draw, List<Move>>> plans = new ArrayList<>(directed);
        int random = COUNT - directed.size() - LargeHistories.ALL.size();
        for (int done = 0; done < random; done++) {
            int task = Task.ECHO + done * (Task.FLOOD - Task.PROPOSE) / random;
            plans.add(draw -> RandomHistory.upTo(task, draw));
        }
        LargeHistories.ALL.forEach(moves -> plans.add(draw -> moves));
        return plans;
    }

    @Override
    public Arbitrary<List<Move>> get() {
        return Scripts.of(
                "quorum history", draw -> PLANS.get(draw.number() % COUNT).apply(draw), Move::simpler);
    }

    /** Histories for {@link Trial#demandRobustness}. They have no revocation, because a long cannot be null. */
    public static Arbitrary<List<Move>> forCarelessCaller() {
        return Scripts.of(
                "quorum careless",
                draw -> switch (draw.number() % 3) {
                    case 0 -> RandomHistory.upTo(Task.ECHO, draw);
                    case 1 -> RandomHistory.upTo(Task.ADMIT, draw);
                    default -> Thresholds.extreme(draw, draw.of(Thresholds.EXTREMES));
                },
                Move::simpler);
    }

    /**
     * A history, to be judged by all rules. It counts as large, so that it is played once: there is no view to look at.
     *
     * @param rule is blamed if the class does nothing at all
     */
    public static Trial trial(String rule, List<Move> moves) {
        return new Trial(
                moves,
                Trial.LARGE + 1,
                referee -> Finding.allIn(new Setup(moves).history()).forEach(finding -> finding.reportTo(referee)),
                () -> Scene.demandBasics(rule));
    }
}
