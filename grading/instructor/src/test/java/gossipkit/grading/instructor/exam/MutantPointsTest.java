package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.report.owntests.MutantPoints;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MutantPointsTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final List<KnownMutant> MUTANTS = KnownMutants.ofGradedTasks(Swim.LAB, new KnownMutants(KIT).list());

    private static KnownMutant mutant(String id) {
        return new KnownMutant(Swim.LAB, id, id, "P3", "kit", "ping_ack", "", "");
    }

    @Test
    void theRarerTheMoreAndAHundredInAll() {
        MutantPoints points = new MutantPoints(Map.of("one", 1, "two", 2, "three", 3, "five", 5, "six", 6, "many", 40));
        assertThat(points.of(List.of(
                        mutant("one"), mutant("two"), mutant("three"), mutant("five"), mutant("six"), mutant("many"))))
                .containsExactly(
                        Map.entry("one", Points.of(25)),
                        Map.entry("two", Points.of(25)),
                        Map.entry("three", new Points(167)),
                        Map.entry("five", new Points(167)),
                        Map.entry("six", new Points(83)),
                        Map.entry("many", new Points(83)));
    }

    @Test
    void equalMutantsAreWorthTheSameAndHalfOfThemFifty() {
        assertThat(new MutantPoints(Map.of()).of(MUTANTS.subList(0, 6)).values())
                .containsOnly(new Points(167));
        assertThat(MutantPoints.worth(3, 6)).isEqualTo(Points.of(50));
    }

    @Test
    void theTableHasALineForEachMutantOfSwimAndOnlyForMutants() throws IOException {
        List<String> ids = Files.readAllLines(KIT.kills()).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" ")[0])
                .toList();
        assertThat(ids)
                .doesNotHaveDuplicates()
                .containsAll(MUTANTS.stream().map(KnownMutant::id).toList())
                .isSubsetOf(KnownMutants.ofBase(new KnownMutants(KIT).list()).stream()
                        .map(KnownMutant::id)
                        .toList());
    }

    @Test
    void mutantsWithoutALineAreWorthTheSameAndOneThatNoTestCanKillDoesNotCount() {
        MutantPoints points = new MutantPoints(Map.of("hangs", 0));

        assertThat(points.of(List.of(mutant("one"), mutant("two"))).values()).containsOnly(Points.of(50));
        assertThat(points.counts(mutant("one"))).isTrue();
        assertThat(points.counts(mutant("hangs"))).isFalse();
    }
}
