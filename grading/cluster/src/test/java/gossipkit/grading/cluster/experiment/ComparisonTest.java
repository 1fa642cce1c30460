package gossipkit.grading.cluster.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.ScenarioKey;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    private static final int SEEDS = 5;

    private static final List<Integer> PROGRESS = new ArrayList<>();
    private static List<ComparedRow> rows;

    @BeforeAll
    static void compare() throws Ungradable {
        LoadedSubject reference = new Subjects().load("solution:rumour");
        List<Said> said = List.of(new Said(ScenarioKey.FOR, "15s", "--for"));
        rows = Comparison.of(SimulatedLabs.of(reference.lab()), said, "pull-every=1,1000000")
                .rows(List.of(reference), SEEDS, PROGRESS::add);
    }

    @Test
    void whoeverOnlyAsksHearsLaterAndWhoeverIsOnlyToldMayNeverHear() {
        ComparedRow ask = rows.get(0);
        ComparedRow tell = rows.get(1);

        assertThat(ask.roundsToHalf().median().orElseThrow())
                .isGreaterThan(tell.roundsToHalf().median().orElseThrow());
        assertThat(ask.completeRuns()).isEqualTo(SEEDS);
        assertThat(tell.completeRuns()).isLessThan(SEEDS);
        assertThat(tell.roundsToAll().never()).isEqualTo(SEEDS - tell.completeRuns());
    }

    @Test
    void everyRunIsTold() {
        assertThat(PROGRESS).containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }

    @Test
    void theTextHasALineForEachValue() {
        assertThat(ComparedText.of("pull-every", rows).lines().toList())
                .first()
                .asString()
                .startsWith("pull-every  rounds to half ");
        assertThat(ComparedText.of("pull-every", rows))
                .containsPattern("\n1  .* 100\\.0 %, all on 5 of 5\n1000000  .* to never\\) .*, all on . of 5\n");
    }
}
