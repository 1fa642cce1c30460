package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.simulation.Fault.Blow;
import gossipkit.sim.Cluster;
import gossipkit.tests.simulation.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Who plays in a run, and who of them is still on stage: carries out what is done to members and to the network. */
public final class Cast {

    private final Cluster<?> cluster;
    private final Script script;
    /** Draws the members that a fault is about. */
    private final SplittableRandom random;

    private final Set<Integer> left = new HashSet<>();
    private final List<Fault> partitions = new ArrayList<>();

    private Cast(Cluster<?> cluster, Script script, long seed) {
        this.cluster = cluster;
        this.script = script;
        this.random = new SplittableRandom(seed);
    }

    /** Lets the script begin, and everything else happen at its time. */
    public static void play(Scenario scenario, Cluster<?> cluster, Script script) {
        Cast cast = new Cast(cluster, script, scenario.settings().seed());
        for (Fault fault : scenario.faults()) {
            cluster.at(fault.from(), () -> cast.begin(fault));
            if (fault.blow() == Blow.PARTITION) {
                cluster.at(fault.to(), () -> cast.heal(fault));
            }
        }
        script.begin();
    }

    private void begin(Fault fault) {
        switch (fault.blow()) {
            case CRASH -> each(fault, cluster::isRunning, this::crash);
            case RESTART -> each(fault, node -> !cluster.isRunning(node), this::restart);
            case LEAVE -> each(fault, this::takesPart, this::leave);
            case PAUSE ->
                each(fault, this::takesPart, node -> pause(node, fault.to().minus(fault.from())));
            case PARTITION -> partition(fault);
        }
    }

    private void each(Fault fault, IntPredicate candidates, IntConsumer action) {
        List<Integer> numbers = IntStream.rangeClosed(1, cluster.size())
                .filter(candidates)
                .boxed()
                .toList();
        fault.who().get(0).among(numbers, random).forEach(action::accept);
    }

    private void crash(int node) {
        cluster.crash(node);
        script.crashed(node);
    }

    private void restart(int node) {
        left.remove(node);
        cluster.restart(node);
        script.restarted(node);
    }

    private void leave(int node) {
        if (cluster.isRunning(node)) {
            left.add(node);
            script.leave(node);
        }
    }

    private void pause(int node, Duration howLong) {
        if (cluster.isRunning(node)) {
            cluster.pause(node, howLong);
        }
    }

    private void partition(Fault partition) {
        partitions.add(partition);
        List<Chosen> sides = partition.who();
        // Whoever is cut off from all other sides needs no cut of its own.
        boolean lastIsRest =
                sides.stream().mapToInt(side -> side.numbers().size()).sum() == cluster.size();
        sides.subList(0, sides.size() - (lastIsRest ? 1 : 0)).forEach(side -> cluster.partition(side.numbers()));
    }

    /** The simulator heals everything at once: what is still cut is cut again. */
    private void heal(Fault over) {
        partitions.remove(over);
        cluster.heal();
        List<Fault> still = List.copyOf(partitions);
        partitions.clear();
        still.forEach(this::partition);
    }

    private boolean takesPart(int node) {
        return cluster.isRunning(node) && !left.contains(node);
    }
}
