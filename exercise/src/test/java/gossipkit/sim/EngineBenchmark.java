package gossipkit.sim;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Prints how many events the engine runs in a second of the processor.
 *
 * <pre>{@code
 * mvn -q test -Pbench -Dtest=EngineBenchmark
 * }</pre>
 * <p>The profile turns the second compiler on: long simulations need it. Each figure is the median of its
 * rounds. These are long, since the system counts CPU time in steps of 10 ms.
 */
class EngineBenchmark {

    private static final int ROUNDS = 5;
    private static final long EVENTS_PER_RUN = 20_000_000;
    private static final double NANOS_PER_SECOND = 1e9;

    @Test
    void measure() {
        for (int members : new int[] {10, 100, 1_000}) {
            double[] rates = new double[ROUNDS];
            Arrays.setAll(rates, round -> eventsPerSecond(members));
            System.out.printf("%5d members: %5.2f M events/CPU-s%n", members, median(rates) / 1e6);
        }
    }

    private static double median(double[] figures) {
        return Arrays.stream(figures).sorted().toArray()[figures.length / 2];
    }

    private static double eventsPerSecond(int members) {
        SimulationSettings settings = SimulationSettings.of(members, 1).withEventBudget(100 * EVENTS_PER_RUN);
        Simulation simulation = new Simulation(PingsItself::new, settings, List.of());
        long nanosBefore = cpuNanos();
        while (simulation.events() < EVENTS_PER_RUN) {
            simulation.runFor(Duration.ofSeconds(10));
        }
        return simulation.events() * NANOS_PER_SECOND / (cpuNanos() - nanosBefore);
    }

    /** Of the whole process: what the garbage collector and the compiler take is part of the price. */
    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** A member that costs next to nothing: nearly all time is the engine's. */
    private static final class PingsItself extends StubProtocol {

        private final List<GossipAction> ping;
        private final List<GossipAction> ack;

        PingsItself(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
            super(id, address, config, random, clock);
            ping = List.of(new Send(address, new Ping(1, id, List.of())));
            ack = List.of(new Send(address, new Ack(1, id, List.of())));
        }

        @Override
        public List<GossipAction> tick() {
            return ping;
        }

        @Override
        public List<GossipAction> handleMessage(Address from, GossipMessage message) {
            return message instanceof Ping ? ack : List.of();
        }
    }
}
