package gossipkit.tests.swim.harness;

import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The cluster runs that SWIM's guarantees judge. Their faults are scripted, and where a member must refute, its fanout
 * reaches all others. So a correct solution passes all of them, whatever its random choices.
 */
public enum Scenario {
    /** Members crash until one is left. */
    CRASHES(5, ScenarioScripts::crashes),
    /** Two links lose all messages. */
    CUTS(5, ScenarioScripts::cuts),
    /** A member pauses three times. */
    PAUSES(4, ScenarioScripts::pauses),
    /** A member crashes and restarts twice. */
    RESTARTS(4, ScenarioScripts::restarts),
    /** A long period, and a network that is as slow as the settings allow, and duplicates messages. */
    SLOW(3, steps -> new ThreeMemberScripts(steps).refutationsCutCrashAndRestart()),
    /** A period of less than a second. */
    FAST(3, steps -> new ThreeMemberScripts(steps).refutationsAndCut()),
    /** Task 8: a member changes its metadata, and pauses. */
    METADATA(3, ScenarioScripts::metadata),
    /** Task 9: a member leaves, and restarts. */
    LEAVE(3, ScenarioScripts::leave),
    /** Task 10: nothing happens. */
    IDLE(3, ScenarioScripts::idle),
    /** Two members miss a refutation, and then hear the next suspicion. */
    LOST_REFUTATION(4, ScenarioScripts::lostRefutation),
    /** All members but one crash at once. */
    OUTAGE(7, ScenarioScripts::outage);

    /** A suspicion lasts 15 s among four to seven members, and 10 s among fewer. The dead are forgotten early. */
    static final GossipConfig CONFIG =
            GossipConfig.defaults().withSuspicionMultiplier(10).withDeadRetention(Duration.ofSeconds(20));

    /** A bad outcome that a guarantee rules out. */
    public enum Harm {
        /** A crashed member still counts as running. */
        MISSED_CRASH,
        /** Running members are suspected, although a relay could reach them. */
        FALSE_SUSPICIONS,
        /** A running member counts as gone. */
        FALSE_DEATH,
        /** A restarted member is not part of the cluster again. */
        EXCLUSION,
        /** Long after the last fault, the cluster is still busy. */
        NOISE,
        /** The others do not know what a member says about itself. */
        STALE_METADATA
    }

    private final int members;
    private final Consumer<ScenarioScripts> script;

    Scenario(int members, Consumer<ScenarioScripts> script) {
        this.members = members;
        this.script = script;
    }

    /** @throws gossipkit.tests.GuaranteeBroken as soon as one of the scenarios shows the harm */
    public static void demandNo(Harm harm, Scenario... scenarios) {
        for (Scenario scenario : scenarios) {
            SharedRuns.judge(harm, List.of(scenario, Subject.seed()), () -> {
                WatchedCluster watched = new WatchedCluster(scenario.settings(), harm);
                scenario.script.accept(new ScenarioScripts(watched));
                watched.cluster().runFor(watched.period().multipliedBy(WholeRuns.PERIODS_AFTER_GOAL));
                return watched.found();
            });
        }
    }

    /** Without latency, no pause falls between a Ping and its Ack, after which correct code may suspect anybody. */
    private SimulationSettings settings() {
        SimulationSettings settings = WholeRuns.settings(name(), members).withConfig(CONFIG);
        return switch (this) {
            case PAUSES, METADATA, LOST_REFUTATION -> settings.withLatency(Duration.ZERO, Duration.ZERO);
            // The arguments are probeInterval and probeTimeout in ms, and suspicionMultiplier.
            case SLOW ->
                settings.withConfig(lowTrafficConfig(2300, 1000, 14))
                        .withSeed(2) // With this seed, the relay ticks while it waits for the Ack.
                        .withLatency(Duration.ofMillis(260), Duration.ofMillis(320))
                        .withDuplication(0.2);
            case FAST -> settings.withConfig(lowTrafficConfig(400, 100, 50));
            default -> settings;
        };
    }

    private static GossipConfig lowTrafficConfig(int intervalMillis, int timeoutMillis, int multiplier) {
        // The timeout is 1 ms at first, since it must stay below the interval after each call.
        return CONFIG.withProbeTimeout(Duration.ofMillis(1))
                .withProbeInterval(Duration.ofMillis(intervalMillis))
                .withProbeTimeout(Duration.ofMillis(timeoutMillis))
                .withSuspicionMultiplier(multiplier)
                .withIndirectProbes(1)
                .withFanout(2)
                .withMaxPiggyback(3);
    }
}
