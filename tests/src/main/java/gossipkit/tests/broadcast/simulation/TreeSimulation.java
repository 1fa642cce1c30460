package gossipkit.tests.broadcast.simulation;

import gossipkit.broadcast.BroadcastSettings;
import gossipkit.sim.SimulationSettings;
import gossipkit.tests.simulation.SimulatedLab;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The settings that all broadcast tree simulations of {@code kit simulate} share, whatever supplies the peers. */
abstract class TreeSimulation<P> implements SimulatedLab<P> {

    @Override
    public Record settings() {
        return BroadcastSettings.defaults();
    }

    @Override
    public Map<String, String> meanings() {
        return Map.of(
                "announceDelay", "How long ids wait until they are announced together (default 50ms).",
                "graftTimeout", "How long an announced message may take until it is asked for (default 500ms).",
                "retryTimeout", "How long an answer may take until the next holder is asked (default 200ms).",
                "maxRemembered", "How many messages a member remembers (default 10000).");
    }

    /** Links keep the order of messages, so their latency must not vary. */
    @Override
    public SimulationSettings network(SimulationSettings usual) {
        return usual.withLatency(Duration.ofMillis(5), Duration.ofMillis(5));
    }

    @Override
    public Optional<String> mark(String call) {
        return Optional.of("broadcast").filter(call::startsWith);
    }
}
