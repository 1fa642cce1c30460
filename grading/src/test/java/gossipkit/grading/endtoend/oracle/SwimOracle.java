package gossipkit.grading.endtoend.oracle;

import gossipkit.sim.Simulation;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A cluster with random settings lives through faults in random order, and must know its members after each. */
final class SwimOracle implements OutcomeOracle {

    private static final int SMALL_MAX = 10;

    private Random random;
    private int size;
    private GossipConfig config;
    private Simulation cluster;
    private SwimApplications applications;
    private int settlingPeriods;

    @Override
    public Optional<String> findHarm(long seed, boolean laterTasks) {
        start(seed);
        Map<String, Runnable> episodes = new TreeMap<>(Map.of(
                "crashes",
                this::crashes,
                "a quick restart",
                this::quickRestart,
                "pauses",
                this::pauses,
                "loss",
                this::loss,
                "a bad link",
                this::badLink));
        if (laterTasks) {
            episodes.put("metadata", this::metadata);
            episodes.put("a leave", this::leave);
        }
        List<String> order = new ArrayList<>(episodes.keySet());
        Collections.shuffle(order, random);
        episodes.put("joins", this::joins);
        order.add(0, "joins");
        for (String episode : order) {
            episodes.get(episode).run();
            settle();
            if (applications.firstHarm().isPresent()) {
                return Optional.of(
                        applications.firstHarm().get() + ", after " + episode + "; " + size + " members, " + config);
            }
        }
        return Optional.empty();
    }

    private void start(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        // In a large run, the members and their news exceed the fanout, the relays and the size of a message.
        size = LargeRuns.include(seed) ? random.nextInt(12, 25) : random.nextInt(3, SMALL_MAX + 1);
        settlingPeriods = 2 * size + 10;
        int period = List.of(200, 1000, 3000).get(random.nextInt(3));
        int timeout = period * random.nextInt(2, 8) / 10;
        // A refutation has the time to reach everybody, even if only Pings carry it.
        int multiplier = settlingPeriods * period / timeout / 2;
        config = new GossipConfig(
                Duration.ofMillis(period),
                Duration.ofMillis(timeout),
                random.nextInt(1, 5),
                multiplier,
                random.nextInt(2, 5),
                random.nextInt(3, 11),
                Duration.ofMillis(4L * settlingPeriods * period));
        int latencyMax = Math.min(timeout / 2, (period - timeout) / 4) - 1;
        SimulationSettings settings = SimulationSettings.of(size, seed)
                .withConfig(config)
                .withLatency(Duration.ofMillis(random.nextInt(latencyMax)), Duration.ofMillis(latencyMax))
                .withDuplication(random.nextInt(3) / 10.0)
                .withShuffledTies(true)
                .withEventBudget(1_000_000);
        applications = new SwimApplications();
        cluster = new Simulation(
                (id, address, own, dice, clock) -> Subject.make(
                        MembershipProtocol.class,
                        id,
                        address,
                        own,
                        dice,
                        InstantSource.offset(clock, Duration.ofSeconds(random.nextInt(100_000)))),
                settings,
                List.of(applications));
    }

    private void joins() {
        for (int node = 2; node <= size; node++) {
            cluster.join(node, random.nextInt(1, node));
            run(random.nextInt(1, 3));
        }
        // With one update in each message, the news of a large cluster takes much longer.
        run(size > SMALL_MAX ? 4 * settlingPeriods : settlingPeriods);
        int missing = running().stream()
                .mapToInt(node -> size - cluster.node(node).allMembers().size())
                .sum();
        applications.require(missing < size, missing + " entries are missing in the views");
    }

    private void crashes() {
        List<Integer> victims = some(random.nextInt(1, size));
        for (int victim : victims) {
            applications.excuse(cluster.id(victim));
            cluster.crash(victim);
            run(random.nextInt(3));
        }
        run(3 * settlingPeriods);
        victims.forEach(this::requireGone);
        run(random.nextBoolean() ? 0 : 5 * settlingPeriods);
        victims.forEach(this::requireGone);
        int seed = some(1).get(0);
        victims.forEach(victim -> restart(victim, seed));
    }

    private void quickRestart() {
        List<Integer> pair = some(2);
        applications.excuse(cluster.id(pair.get(0)));
        cluster.crash(pair.get(0));
        run(random.nextInt(5));
        restart(pair.get(0), pair.get(1));
    }

    private void pauses() {
        applications.allowSuspicions();
        int slow = some(1).get(0);
        for (int time = 0; time < 4; time++) {
            cluster.pause(slow, config.probeInterval().multipliedBy(random.nextInt(2, 6)));
            run(random.nextInt(8, 14));
        }
    }

    private void loss() {
        applications.allowSuspicions();
        cluster.setLoss(0.1);
        run(settlingPeriods);
        cluster.setLoss(0);
    }

    /** Every relay can reach both ends, so nobody may be suspected. */
    private void badLink() {
        List<Integer> pair = some(2);
        cluster.cut(pair.get(0), pair.get(1));
        run(settlingPeriods);
        cluster.heal();
    }

    private void metadata() {
        int writer = some(1).get(0);
        cluster.updateMetadata(writer, "role", "follower");
        cluster.updateMetadata(writer, "zone", "a");
        run(random.nextInt(3));
        cluster.updateMetadata(writer, "role", "leader");
        if (random.nextBoolean()) {
            applications.allowSuspicions();
            cluster.pause(writer, config.probeInterval().multipliedBy(4));
        }
        run(settlingPeriods);
        for (int node : running()) {
            Optional<Map<String, String>> seen = cluster.node(node).metadata(cluster.id(writer));
            applications.require(
                    seen.equals(Optional.of(Map.of("role", "leader", "zone", "a"))),
                    "node" + node + " sees the metadata " + seen);
        }
    }

    private void leave() {
        List<Integer> pair = some(2);
        int leaver = pair.get(0);
        applications.allowSuspicions();
        cluster.leave(leaver);
        run(random.nextInt(4));
        cluster.crash(leaver);
        run(settlingPeriods);
        requireGone(leaver);
        restart(leaver, pair.get(1));
    }

    private void restart(int node, int seed) {
        applications.forgetReportsOf(cluster.id(node));
        cluster.restart(node);
        cluster.join(node, seed);
    }

    private void requireGone(int gone) {
        running().forEach(node -> applications.requireGone(cluster.id(node), cluster.node(node), cluster.id(gone)));
    }

    /** SWIM may retire news before all have it. So a member that lacks another may join once more, as in real use. */
    private void settle() {
        run(settlingPeriods);
        for (int node : running()) {
            if (cluster.node(node).aliveMembers().size() < size) {
                cluster.join(node, IntStream.rangeClosed(1, size).toArray());
            }
        }
        run(4);
        List<MemberId> all = running().stream().map(cluster::id).toList();
        running().forEach(node -> applications.requireAlive(cluster.id(node), cluster.node(node), all));
        applications.expectCalm();
        long before = applications.messages();
        run(3);
        long sent = applications.messages() - before;
        applications.require(sent <= 3 * 10 * size, sent + " messages in three calm periods");
    }

    /** Runs a fraction of a period longer, so that the next fault comes in the middle of traffic. */
    private void run(int periods) {
        Duration period = config.probeInterval();
        cluster.runFor(period.multipliedBy(periods).plusMillis(random.nextLong(period.toMillis())));
    }

    private List<Integer> some(int count) {
        List<Integer> nodes = new ArrayList<>(running());
        Collections.shuffle(nodes, random);
        return nodes.subList(0, count);
    }

    private List<Integer> running() {
        return IntStream.rangeClosed(1, size).filter(cluster::isRunning).boxed().toList();
    }
}
