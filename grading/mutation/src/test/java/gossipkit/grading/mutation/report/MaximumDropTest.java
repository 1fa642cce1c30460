package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.SmallReport;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaximumDropTest {

    private static final PitOutcome STALE = PitOutcome.missing("reference", true);

    @TempDir
    private Path out;

    @Test
    void withoutAnEarlierReportItSaysSoAndPasses() {
        assertThat(compare("0", report(killed(0, 2))).lines())
                .containsExactly("--max-drop is not exceeded.", "  swim: there is no earlier report to compare with");
    }

    @Test
    void aDropIsMeasuredWithoutRounding() {
        write(report(killed(2, 2)));

        assertThat(compare("25", report(killed(3, 4))).isExceeded()).isFalse();
        assertThat(compare("33.34", report(killed(2, 3))).isExceeded()).isFalse();
        assertThat(compare("33.33", report(killed(2, 3))).lines())
                .contains("  swim: PIT on the reference: 2 / 2 = 100.0 % before, now 2 / 3 = 66.6 %");
    }

    @Test
    void aRiseOfOneScoreDoesNotMakeUpForAnother() {
        write(report(killed(1, 2), killed(2, 2)));

        assertThat(compare("0", report(killed(2, 2), killed(2, 2))).isExceeded())
                .isFalse();
        assertThat(compare("0", report(killed(2, 2), killed(1, 2))).isExceeded())
                .isTrue();
    }

    @Test
    void aScoreThatIsGoneExceedsAnyLimit() {
        write(report(killed(1, 2), killed(1, 2)));

        assertThat(compare("100", report(STALE)).lines())
                .contains(
                        "  swim: PIT on the reference: 1 / 2 = 50.0 % before, now stale. Add --with-pit",
                        "  swim: PIT on the variants: 1 / 2 = 50.0 % before, now no variants");
        assertThat(compare("100", report(killed(0, 0), killed(1, 2))).isExceeded())
                .isTrue();
    }

    @Test
    void aReportWithoutPitInBetweenHidesNoDrop() {
        write(report(killed(2, 2)));
        write(report(STALE));

        assertThat(compare("0", report(killed(1, 2))).isExceeded()).isTrue();
        assertThat(compare("0", report(STALE)).isExceeded()).isTrue();
    }

    @Test
    void aLabCanGiveUpItsVariants() {
        write(report(killed(2, 2), killed(2, 2)));
        write(report(killed(2, 2)));

        assertThat(compare("0", report(killed(2, 2))).lines()).containsExactly("--max-drop is not exceeded.");
    }

    @Test
    void aHistoryWithoutTheWrittenScoreStillHasItsMutants() throws IOException {
        Files.writeString(out.resolve(History.FILE), """
                {"schema":1,"reports":[{"kit":"1.0.0","seed":1,"seeds":1,"checks":["%s"],"pit":null,"survivors":[],
                "mutants":{"mute":{"status":"KILLED","killedBy":[]}}}]}""".formatted(SmallReport.ANSWERS));

        assertThat(compare("49", SmallReport.report()).lines())
                .contains(
                        "  swim: written mutants: 1 / 1 = 100.0 % before, now 1 / 2 = 50.0 %",
                        "  swim: PIT on the reference: there is no earlier score to compare with");
    }

    @Test
    void aTotalWithGeneratedMutantsIsNoScoreOfTheWrittenOnes() throws IOException {
        Files.writeString(out.resolve(History.FILE), """
                {"schema":1,"reports":[{"kit":"1.5.0","seed":1,"seeds":1,"checks":["%s"],"pit":null,"survivors":[],
                "mutants":{"till-add-operator-1":{"status":"KILLED","killedBy":[]}}}]}""".formatted(SmallReport.ANSWERS));

        assertThat(compare("0", SmallReport.report()).lines())
                .contains(
                        "--max-drop is not exceeded.",
                        "  swim: written mutants: there is no earlier score to compare with");
    }

    private void write(InstructorReport report) {
        new InstructorFolder(out).write(List.of(report));
    }

    private MaximumDrop compare(String points, InstructorReport report) {
        MaximumDrop drop = new MaximumDrop(new BigDecimal(points));
        drop.compare(report, new InstructorFolder(out));
        return drop;
    }

    private static InstructorReport report(PitOutcome reference, PitOutcome... variants) {
        return SmallReport.report(List.of(SmallReport.ANSWERS), Status.KILLED)
                .with(new PitFindings(reference, List.of(variants)));
    }

    private static PitOutcome killed(int killed, int of) {
        return SmallReport.ofReference(new PitResults(IntStream.range(0, of)
                .mapToObj(index -> SmallReport.mutation("MathMutator", index < killed ? "KILLED" : "SURVIVED"))
                .toList()));
    }
}
