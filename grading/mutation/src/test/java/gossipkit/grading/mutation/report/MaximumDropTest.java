package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.mutation.SmallReport;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaximumDropTest {

    private static final PitOutcome STALE = PitOutcome.missing("reference", true);

    @TempDir
    private Path out;

    @Test
    void withoutABaselineEachScoreFails() {
        assertThat(compare("0", report(killed(0, 2))))
                .containsExactly(
                        "swim: written mutants: there is no baseline to compare with",
                        "swim: PIT on the reference: there is no baseline to compare with");
    }

    @Test
    void aDropIsMeasuredWithoutRounding() {
        write(report(killed(2, 2)));

        assertThat(compare("25", report(killed(3, 4)))).isEmpty();
        assertThat(compare("33.34", report(killed(2, 3)))).isEmpty();
        assertThat(compare("33.33", report(killed(2, 3))))
                .containsExactly("swim: PIT on the reference: 2 / 2 = 100.0 % before, now 2 / 3 = 66.6 %"
                        + "\n    new survivor: Pinger.one | MathMutator | return 1;");
    }

    @Test
    void aRiseOfOneScoreDoesNotMakeUpForAnother() {
        write(report(killed(1, 2), killed(2, 2)));

        assertThat(compare("0", report(killed(2, 2), killed(2, 2)))).isEmpty();
        assertThat(compare("0", report(killed(2, 2), killed(1, 2)))).isNotEmpty();
    }

    @Test
    void aScoreThatIsGoneExceedsAnyLimit() {
        write(report(killed(1, 2), killed(1, 2)));

        assertThat(compare("100", report(STALE)))
                .contains(
                        "swim: PIT on the reference: 1 / 2 = 50.0 % before, now stale. Add --with-pit",
                        "swim: PIT on the variants: 1 / 2 = 50.0 % before, now no mutants");
        assertThat(compare("100", report(killed(0, 0), killed(1, 2)))).isNotEmpty();
    }

    @Test
    void aReportWithoutPitInBetweenHidesNoDrop() {
        write(report(killed(2, 2)));
        write(report(STALE));

        assertThat(compare("0", report(killed(1, 2)))).isNotEmpty();
        assertThat(compare("0", report(STALE))).isNotEmpty();
    }

    @Test
    void aLabCanGiveUpItsVariants() {
        write(report(killed(2, 2), killed(2, 2)));
        write(report(killed(2, 2)));

        assertThat(compare("0", report(killed(2, 2)))).isEmpty();
    }

    @Test
    void aHistoryWithoutTheWrittenScoreStillHasItsMutants() throws IOException {
        Files.writeString(out.resolve(History.FILE), """
                {"schema":1,"reports":[{"kit":"1.0.0","seed":1,"seeds":1,"checks":["%s"],"pit":null,"survivors":[],
                "mutants":{"mute":{"status":"KILLED","killedBy":[]}}}]}""".formatted(SmallReport.ANSWERS));

        assertThat(compare("49", SmallReport.report()))
                .contains(
                        "swim: written mutants: 1 / 1 = 100.0 % before, now 1 / 2 = 50.0 %\n    new survivor: two",
                        "swim: PIT on the reference: there is no baseline to compare with");
    }

    @Test
    void aTotalWithGeneratedMutantsIsNoScoreOfTheWrittenOnes() throws IOException {
        Files.writeString(out.resolve(History.FILE), """
                {"schema":1,"reports":[{"kit":"1.5.0","seed":1,"seeds":1,"checks":["%s"],"pit":null,"survivors":[],
                "mutants":{"till-add-operator-1":{"status":"KILLED","killedBy":[]}}}]}""".formatted(SmallReport.ANSWERS));

        assertThat(compare("0", SmallReport.report()))
                .contains("swim: written mutants: there is no baseline to compare with");
    }

    @Test
    void aNewBaselineKeepsAScoreThatPitHasNotRenewed() {
        Baseline before = Baseline.of(report(killed(2, 2), killed(1, 2)));

        assertThat(before.updatedBy(report(STALE, STALE))).isEqualTo(before);
        assertThat(before.updatedBy(report(killed(1, 2))).scores())
                .containsOnlyKeys(Baseline.WRITTEN, Baseline.REFERENCE)
                .containsEntry(Baseline.REFERENCE, new Score(1, 2));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "<<<<<<<",
                "{'labs': {'a': null}}",
                "{'labs': {'a': {'scores': {'x': {'of': 2}}, 'survivors': {}}}}",
                "{'labs': {'a': {'scores': {'x': {'killed': 0, 'of': 0}}, 'survivors': {}}}}",
                "{'labs': {'a': {'scores': {}, 'survivors': {'x': null}}}}"
            })
    void aDamagedBaselineIsRefused(String text) throws IOException {
        Path file = Files.writeString(out.resolve("baseline.json"), text.replace('\'', '"'));

        assertThatThrownBy(() -> BaselineFile.read(file))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("is not a baseline");
    }

    private void write(InstructorReport report) {
        new InstructorFolder(out, new Backups()).write(List.of(report));
    }

    private List<String> compare(String points, InstructorReport report) {
        return new MaximumDrop(new BigDecimal(points)).failures(report, new InstructorFolder(out, new Backups()));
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
