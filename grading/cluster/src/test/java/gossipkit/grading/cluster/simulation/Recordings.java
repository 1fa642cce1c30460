package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.output.AnimationPage;
import gossipkit.grading.cluster.output.RecordedPage;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.sim.Simulation;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Pages of runs of the reference. */
public final class Recordings {

    private static final SwimSimulation LAB = new SwimSimulation();
    private static final double LOSS = 0.05;

    private Recordings() {}

    /**
     * Fifty members. Three crash at 10 s, a fifth is cut off from 15 to 40 s, node3 restarts at 45 s, node8 leaves at
     * 50 s.
     */
    public static String stormy() throws Ungradable {
        return of("solution: 50 members in a storm", 50, Duration.ofSeconds(60), Recordings::storm);
    }

    /** The reference in the scenario of that name, of those that learners are given. */
    public static String scenario(String name) throws Ungradable {
        Path file = Checkout.path("exercise/swim/scenarios/" + name + ".yaml");
        Scenario scenario = Scenario.of(LAB, ScenarioFile.read(file));
        try (LoadedSubject solution = new Subjects().load("solution")) {
            ClusterRunner<?> runner = ClusterRunner.of(
                    List.of(solution),
                    scenario,
                    ClusterRunner.guard(scenario.settings().members()));
            Recording<?> recording = runner.startRecording();
            ClusterRun run = runner.run(now -> {});
            return RecordedPage.of(name, recording, scenario.round().toMillis(), run.endMillis(), List.of());
        }
    }

    /** What a trace with those events shows. */
    public static String page(String title, List<TraceEvent> events, List<String> notes) {
        Trace trace = new Trace("seed 1");
        events.forEach(trace::add);
        trace.lasts(6_000);
        return AnimationPage.of(title, LAB, trace, notes);
    }

    /** A cluster in which nothing but loss is wrong. */
    public static String lossy(int members, Duration length) throws Ungradable {
        return of("solution: " + members + " members", members, length, cluster -> {});
    }

    private static void storm(Simulation cluster) {
        Set<Integer> fifth = IntStream.rangeClosed(21, 30).boxed().collect(Collectors.toSet());
        cluster.at(Duration.ofSeconds(10), () -> List.of(3, 17, 42).forEach(cluster::crash));
        cluster.at(Duration.ofSeconds(12), () -> cluster.pause(5, Duration.ofSeconds(2)));
        cluster.at(Duration.ofSeconds(15), () -> cluster.partition(fifth));
        cluster.at(Duration.ofSeconds(40), cluster::heal);
        cluster.at(Duration.ofSeconds(45), () -> {
            cluster.restart(3);
            cluster.join(3, 1);
        });
        cluster.at(Duration.ofSeconds(50), () -> cluster.leave(8));
    }

    private static String of(String title, int members, Duration length, Consumer<Simulation> faults)
            throws Ungradable {
        try (LoadedSubject solution = new Subjects().load("solution")) {
            Simulation cluster = new Simulation(
                    SwimMembers.of(solution), SimulationSettings.of(members, 1).withLoss(LOSS), List.of());
            Recording<MembershipProtocol> recording = new Recording<>(LAB, ClusterRunner.names(members));
            cluster.trace().follow(recording);
            cluster.joinAll();
            faults.accept(cluster);
            cluster.runFor(length);
            recording.end(length.toMillis());
            return RecordedPage.of(title, recording, 1_000, length.toMillis(), List.of("a note of the run"));
        }
    }
}
