package gossipkit.tests.swim.harness;

import gossipkit.sim.Simulation;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.GuaranteeBroken;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Checks the SWIM guarantee that all members learn of each join. Even correct code may retire an update too soon, so a
 * few runs may fail. Each failure adds more runs, to tell bad luck from code that fails one run in three.
 */
public final class Joins {

    /** Chance of 6 failed runs, if correct code fails 1 in 700: 12 x 60^5 / 6! / 700^6. 60 = 12 first runs + 6 x 8. */
    public static final double FALSE_ALARM = 1.2e-10;

    private static final int FAILED_RUNS_MAX = 5;
    private static final int RUNS_PER_FAILURE = 8;
    private static final int MEMBERS = 7;
    private static final int SMALL_MESSAGE = 3;

    /** With one update in each tick, the contact node needs 54 s to pass on all its news. */
    private static final int SECONDS_MAX = 90;

    private static final int QUIET_SECONDS = 7;

    private Joins() {}

    /** @throws GuaranteeBroken if too many runs end with a member that is missing in some view */
    public static void demandCompleteViews(int firstRuns, GossipConfig config) {
        int failed = 0;
        for (int run = 1; run <= firstRuns + failed * RUNS_PER_FAILURE; run++) {
            Cluster cluster =
                    new Cluster(WholeRuns.settings("join " + run, MEMBERS).withConfig(config));
            Optional<Opinion> unknown = runAndFindMissing(cluster);
            if (unknown.isEmpty()) {
                cluster.runFor(config.probeInterval().multipliedBy(WholeRuns.PERIODS_AFTER_GOAL));
            } else if (++failed > FAILED_RUNS_MAX) {
                String missing = "node" + unknown.get().about();
                throw new GuaranteeBroken(
                        (MEMBERS - 1) + " members joined through node1, and no message was lost. Yet in " + failed
                                + " of " + run
                                + " such runs, a view stayed incomplete (a correct solution: hardly ever; allowed: at most "
                                + FAILED_RUNS_MAX
                                + "). In the last one, node" + unknown.get().viewer() + " does not count " + missing
                                + " as a member",
                        missing);
            }
        }
    }

    /** Small messages make a small cluster behave like a large one: not all news fits into one message. */
    @API(status = API.Status.INTERNAL)
    public static void demandCompleteViewsWithBacklog() {
        try {
            demandCompleteViews(2, GossipConfig.defaults().withMaxPiggyback(SMALL_MESSAGE));
        } catch (GuaranteeBroken broken) {
            int usual = GossipConfig.defaults().maxPiggyback();
            throw new GuaranteeBroken(
                    "with maxPiggyback " + SMALL_MESSAGE + ", " + broken.getMessage()
                            + ". The runs that decide have " + MEMBERS + " members and maxPiggyback " + usual
                            + ", so all their news fits into one message. Expect incomplete views in clusters of more than about "
                            + usual
                            + " members. Each queued update needs its turn: send the least-sent ones first, and keep what does not fit (G2)",
                    broken.about().orElse(null));
        }
    }

    /** Runs until the views are complete, the news has stopped, or the time is over. */
    private static Optional<Opinion> runAndFindMissing(Cluster cluster) {
        cluster.act(Simulation::joinAll);
        Optional<Opinion> unknown;
        int seconds = 0;
        int quietSeconds = 0;
        do {
            seconds++;
            quietSeconds = cluster.carriesNewsInNext(1) ? 0 : quietSeconds + 1;
            unknown = Opinion.all(cluster).stream()
                    .filter(opinion -> !opinion.isActive())
                    .findFirst();
        } while (unknown.isPresent() && seconds < SECONDS_MAX && quietSeconds < QUIET_SECONDS);
        return unknown;
    }
}
