package gossipkit.exercise.swim;

import gossipkit.sim.Invariant;
import gossipkit.sim.Simulation;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.swim.*;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PingTest {

    @Test
    void nobodyWritesToItself() {
        Invariant noEcho = new Invariant() {
            @Override
            public String name() {
                return "no echo";
            }

            @Override
            public Optional<String> brokenBy(Step step) {
                Address own = step.protocol().allMembers().stream()
                        .filter(member -> member.id().equals(step.member()))
                        .findFirst()
                        .orElseThrow()
                        .address();
                for (GossipAction action : step.actions()) {
                    if (step.call() == Step.Call.TICK && action instanceof GossipAction.Send send && send.to().equals(own)) {
                        return Optional.of("a message to itself");
                    }
                }
                return Optional.empty();
            }
        };
        Simulation cluster = new Simulation(GossipProtocol::new, SimulationSettings.of(3, 7), List.of(noEcho));
        cluster.joinAll();
        cluster.runFor(Duration.ofSeconds(5));
    }
}
