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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    private static final int SEEDS = 5;

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static ComparisonTable table;

    @BeforeAll
    static void compare() throws Ungradable {
        LoadedSubject reference = new Subjects().load("solution:rumour");
        List<Said> said = List.of(new Said(ScenarioKey.FOR, "15s", "--for"));
        Comparison comparison = Comparison.of(SimulatedLabs.of(reference.lab()), said, "pull-every=1,1000000");
        table = ComparisonTable.of(
                comparison.key(),
                comparison.run(
                        "solution", List.of(reference), SEEDS, runner -> runner.run(_ -> {}), RUNS::incrementAndGet));
    }

    @Test
    void whoeverOnlyAsksHearsLaterAndWhoeverIsOnlyToldMayNeverHear() {
        assertThat(measured("rounds.half", 0).median().orElseThrow())
                .isGreaterThan(measured("rounds.half", 1).median().orElseThrow());
        assertThat(measured("rounds.all", 0).never()).isZero();
        assertThat(measured("rounds.all", 1).never()).isPositive();
    }

    @Test
    void everyRunIsTold() {
        assertThat(RUNS).hasValue(2 * SEEDS);
    }

    @Test
    void theTextHasAColumnForEachValueAndTheFiguresOfItsLab() {
        assertThat(table.text())
                .containsPattern("^ +pull-every 1 +pull-every 1000000\n")
                .containsPattern("\nrounds until all know it .* to not yet\\)")
                .contains("\n  Pull ", "still tell it, in the end")
                .doesNotContain("suspicions");
    }

    @Test
    void aValueIsBestOnlyIfItIsBestOnEachSeed() {
        assertThat(best(List.of(1.0, 5.0), List.of(2.0, 6.0))).containsExactly(0);
        assertThat(best(List.of(1.0, 1.0, 9.0), List.of(2.0, 2.0, 2.0))).isEmpty();
        assertThat(best(List.of(0.0, 0.0), List.of(3.0, 0.0))).isEmpty();
    }

    @Test
    void equalValuesShareTheMarkUnlessAllAreEqual() {
        assertThat(best(List.of(0.0, 0.0), List.of(4.0, 2.0), List.of(0.0, 0.0)))
                .containsExactly(0, 2);
        assertThat(best(List.of(1.01, 2.0), List.of(1.02, 2.01))).isEmpty();
    }

    @Test
    void nothingIsBestWithOneSeedOrBesideASkippedStage() {
        assertThat(best(List.of(1.0), List.of(2.0))).isEmpty();
        assertThat(best(List.of(1.0, 1.0), List.of(Double.NaN, Double.NaN))).isEmpty();
    }

    @SafeVarargs
    private static List<Integer> best(List<Double>... columns) {
        List<ComparedFigure> figures = new ArrayList<>();
        for (List<Double> bySeed : columns) {
            figures.add(new ComparedFigure(
                    "id", "", "title", Spelling.TENTHS, ComparedFigure.Better.LOWER, bySeed, "skipped"));
        }
        return ComparisonTable.bestOnEachSeed(figures);
    }

    private static Distribution measured(String id, int column) {
        return table.lines().stream()
                .filter(line -> line.id().equals(id))
                .findFirst()
                .flatMap(line -> line.cells().get(column).figure())
                .orElseThrow()
                .measured();
    }
}
