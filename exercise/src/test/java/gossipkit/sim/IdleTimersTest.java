package gossipkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.swim.GossipAction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member may have one timer that sets itself again for ever, but not any number of them. */
class IdleTimersTest {

    private static final Duration DELAY = Duration.ofMillis(2);

    private final Simulation simulation = new Simulation(
            (id, address, config, random, clock) -> new StubProtocol(id, address, config, random, clock) {
                @Override
                public List<GossipAction> handleTimer(String name) {
                    return List.of(new GossipAction.ScheduleTimer(name, DELAY));
                }
            },
            SimulationSettings.of(1, 1).withEventBudget(100),
            List.of());

    @Test
    void oneDoesNotUseUpTheEventBudget() {
        runWith("a");

        assertThat(simulation.trace().count()).isGreaterThan(500);
    }

    @Test
    void moreThanOneDo() {
        assertThatThrownBy(() -> runWith("a", "b")).isInstanceOf(BudgetExhausted.class);
    }

    private void runWith(String... timers) {
        simulation.limitChains(new CausalChain.Limits(1, 1, 2));
        List.of(timers).forEach(name -> StubProtocol.timer(simulation, 1, name, DELAY));
        simulation.runFor(Duration.ofSeconds(1));
    }
}
