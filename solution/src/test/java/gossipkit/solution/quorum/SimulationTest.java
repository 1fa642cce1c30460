package gossipkit.solution.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Quorum;
import gossipkit.sim.Cluster;
import gossipkit.sim.SimulationSettings;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.simulation.GroupSettings;
import gossipkit.tests.quorum.simulation.QuorumSimulation;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Watcher;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code simulate} shows of a group of the reference. */
class SimulationTest {

    private static final QuorumSimulation LAB = new QuorumSimulation();

    /** The last state of everything that the page shows. */
    private final Map<String, Object> shown = new HashMap<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5|0|All agree: node1..node5 delivered x.",
                "4|1|All agree: node2..node4 delivered x.",
                "5|1|No running honest member has delivered.",
                "4|2|The group has split: node3 delivered x; node4 delivered y."
            })
    void theOutcomeSaysWhoHasDeliveredWhat(int members, int liars, String outcome) {
        assertThat(run(members, liars, cluster -> {}).outcome()).containsExactly(outcome);
    }

    @Test
    void thePageShowsTheLiarItsTwoStoriesAndTheVotes() {
        run(4, 1, cluster -> {});

        assertThat(shown)
                .containsEntry("node1", "lies")
                .containsEntry("node1 node2", "proposed x to")
                .containsEntry("node1 node4", "proposed y to")
                .containsEntry("node4 Echo x", 2)
                .containsEntry("node4 Echo y", 2)
                .containsEntry("node4 Ready x", 3)
                .containsEntry("node4", "has delivered x");
    }

    @Test
    void aMemberThatRestartsHasLostItsVotesAndItsDelivery() {
        Watcher<Quorum> watcher = run(4, 0, cluster -> cluster.at(Duration.ofSeconds(5), () -> cluster.restart(4)));

        assertThat(shown).containsEntry("node4 Echo x", 0).containsEntry("node4", "waits for votes");
        assertThat(watcher.outcome())
                .containsExactly("Some are left out: node1..node3 delivered x; node4 delivered nothing.");
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 0", "10, 0, 1", "10, 2, 2", "10, 5, 3"})
    void aGroupExpectsAsManyFaultsAsThereAreLiarsIfItCan(int members, int liars, int faults) {
        assertThat(settings(members, liars)).isEqualTo(new GroupSettings(faults, liars));
    }

    @ParameterizedTest
    @CsvSource({"4, 1, 4, 'liars: 4 of 4'", "6, 2, 0, 'faults: 2 needs at least 7'", "201, 1, 0, 'nodes: 201'"})
    void settingsThatDoNotFitNameTheirOption(int members, int faults, int liars, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LAB.fitted(new GroupSettings(faults, liars), members))
                .withMessageStartingWith(message);
    }

    private static Record settings(int members, int liars) {
        return LAB.fitted(LAB.with(LAB.settings(), "liars", liars), members);
    }

    private Watcher<Quorum> run(int members, int liars, Consumer<Cluster<Quorum>> faults) {
        Record settings = settings(members, liars);
        Cluster<Quorum> cluster = new Cluster<>(
                LAB.adapter(settings, members, SimulationTest::make),
                LAB.network(SimulationSettings.of(members, 1)).withMembers(members),
                List.of());
        Watcher<Quorum> watcher = LAB.watcher(
                IntStream.rangeClosed(1, members).mapToObj(Nodes::name).toList(), new Page());
        cluster.trace().follow(watcher);
        faults.accept(cluster);
        LAB.script(cluster, settings).begin();
        cluster.runFor(LAB.length(Duration.ZERO));
        return watcher;
    }

    private static <T> T make(Class<T> type, Object... arguments) {
        return type.cast(new QuorumMember(
                (Group) arguments[0], (Certificate) arguments[1], (Authority) arguments[2], (InstantSource)
                        arguments[3]));
    }

    private final class Page implements Board {

        @Override
        public void member(long atMillis, int member, int look) {
            shown.put(Nodes.name(member + 1), LAB.picture().members().get(look).word());
        }

        @Override
        public void link(long atMillis, int from, int to, int look) {
            shown.put(
                    Nodes.name(from + 1) + " " + Nodes.name(to + 1),
                    LAB.picture().links().get(look).word());
        }

        @Override
        public void tally(long atMillis, int member, int tally, int count) {
            shown.put(Nodes.name(member + 1) + " " + LAB.tallies().get(tally).word(), count);
        }
    }
}
