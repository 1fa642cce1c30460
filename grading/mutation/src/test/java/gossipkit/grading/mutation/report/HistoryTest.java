package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.SmallReport;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTest {

    @TempDir
    private Path folder;

    @Test
    void eachReportIsComparedWithTheOneBeforeInItsFolder() {
        assertThat(write(Status.SURVIVED).changes()).isEmpty();
        assertThat(write(Status.SURVIVED).changes()).contains(List.of());
        assertThat(History.in(folder).reports()).hasSize(1);
        assertThat(write(Status.KILLED).changes().orElseThrow()).hasSize(1);
        assertThat(write(Status.KILLED).changes()).contains(List.of());
        assertThat(History.in(folder).reports()).hasSize(2);
        assertThat(folder)
                .isDirectoryContaining("glob:**/report.html")
                .isDirectoryContaining("glob:**/report.md")
                .isDirectoryContaining("glob:**/mutation-report.json")
                .isDirectoryContaining("glob:**/mutation-report.html")
                .isDirectoryContaining("glob:**/mutants.json");
    }

    @Test
    void eachFileIsExplained() throws IOException {
        write(Status.SURVIVED);

        Stream.of("history.json", "mutants.json", "mutation-report.json")
                .map(folder::resolve)
                .forEach(Schemas::assertValid);
        String explained = Files.readString(Checkout.path("grading/docs/RESULTS-FILES.md"));
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(Files::isRegularFile).map(file -> "`" + file.getFileName() + "`"))
                    .isNotEmpty()
                    .allMatch(explained::contains);
        }
    }

    @Test
    void aHistoryWithSeveralLabsAndNoVariantsIsSortedByLab() throws IOException {
        String report = """
                {"kit":"1.0.0","seed":1,"seeds":1,"checks":["%s"],"mutants":{},"pit":null,"survivors":[]}""";
        Files.writeString(
                folder.resolve("history.json"),
                "{\"schema\":1,\"reports\":[" + report.formatted(SmallReport.ANSWERS) + ","
                        + report.formatted("forged.the-forged-farewell") + "]}");

        assertThat(write(Status.KILLED).changes().orElseThrow())
                .contains("new check: " + SmallReport.SILENCE)
                .noneMatch(change -> change.contains("forged"));
        assertThat(History.in(folder).reports()).hasSize(2);
        assertThat(History.in(folder.resolve("seal")).reports()).hasSize(1);
    }

    /** Both first formats have the version 1.0.0. Releases from 1.6.0 added the null to an older report. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.0.0 | ''
            1.1.0 | ,"variants":null
            1.2.0 | ,"variants":{"killed":1,"of":2}
            1.3.0 | ,"variants":null
            1.4.0 | ,"variants":null
            1.5.0 | ,"variants":null
            1.5.0 | ,"variants":null,"written":null
            1.6.0 | ,"variants":null,"written":{"killed":2,"of":2}
            1.7.0 | ,"variants":null,"written":{"killed":2,"of":2}
            1.8.0 | ,"variants":{"killed":1,"of":2},"written":{"killed":2,"of":2}
            1.9.0 | ,"variants":null,"written":{"killed":2,"of":2},"variantSurvivors":[]
            """)
    void theReportOfAnEarlierReleaseIsComparedAndStaysAsItWasStored(String kit, String laterKeys) throws IOException {
        String stored = storeReport(kit, "KILLED", laterKeys);

        assertThat(describe(Status.SURVIVED)).contains("since the last complete report: 2 of 2, now 1 of 2");
        assertThat(write(Status.SURVIVED).changes().orElseThrow()).contains("mutant two: KILLED before, SURVIVED now");
        assertThat(History.in(folder).reports()).hasSize(2);
        assertThat(folder.resolve("history.json")).content().contains("[" + stored + ",{");
        Schemas.assertValid(folder.resolve("history.json"));
    }

    @Test
    void aMutantThatTimedOutInAnEarlierReleaseWasNeitherKilledNorASurvivor() throws IOException {
        String stored = storeReport("1.5.0", "TIMED_OUT", "");

        assertThat(describe(Status.KILLED))
                .contains("since the last complete report: 1 of 2, now 2 of 2", "killed now: two");
        assertThat(write(Status.KILLED).changes().orElseThrow()).contains("mutant two: TIMED_OUT before, KILLED now");
        assertThat(folder.resolve("history.json")).content().contains(stored);
    }

    /** Up to 1.2.0, PIT's score counted the excluded mutants. */
    @Test
    void anEarlierScoreOfPitIsNotSaidToLackExcludedMutants() throws IOException {
        storeReport("1.2.0", "KILLED", "");

        assertThat(write(Status.KILLED).changes().orElseThrow())
                .anyMatch(change -> change.startsWith("PIT on the reference: 7 / 9"));
    }

    @Test
    void theCopyAtTheTopIsNotGivenToAnotherLabWithTheSameChecks() throws IOException {
        write(Status.KILLED);
        Files.move(folder.resolve("swim"), folder.resolve("seal"));

        assertThat(write(Status.KILLED).changes()).isEmpty();
    }

    @Test
    void theHistoryOfALabThatIsGoneIsGivenToNoOther() throws IOException {
        Files.writeString(folder.resolve("history.json"), """
                {"schema":1,"reports":[{"kit":"1.8.0","checks":["gone.for-good"],"mutants":{},"survivors":[]}]}""");

        write(Status.KILLED);

        assertThat(folder.resolve("swim/history.json")).content().doesNotContain("gone.for-good");
        assertThat(Labs.names())
                .filteredOn(lab -> Files.exists(folder.resolve(lab)))
                .containsExactly("swim");
    }

    @Test
    void aLabKeepsItsOwnHistoryIfTheTopHasThatOfAGoneLabWithTheSameChecks() throws IOException {
        write(Status.KILLED);
        Files.writeString(folder.resolve("history.json"), """
                {"schema":1,"reports":[{"kit":"1.8.0","checks":["%s"],
                "mutants":{},"survivors":[]}]}""".formatted(SmallReport.ANSWERS));

        assertThat(write(Status.KILLED).changes()).contains(List.of());
    }

    @Test
    void theOldestGo() {
        History history = History.in(folder);
        for (int report = 0; report < 30; report++) {
            history = history.with(snapshot(report % 2 == 0 ? Status.KILLED : Status.SURVIVED));
        }

        assertThat(history.reports()).hasSize(20);
        assertThat(history.last()).contains(snapshot(Status.SURVIVED));
    }

    @Test
    void whatIsNoHistoryIsRefusedAndStays() throws Exception {
        Path file = Files.writeString(folder.resolve("history.json"), "{\"mine\": true}");

        assertThatThrownBy(() -> write(Status.KILLED))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("move it away");
        assertThat(file).hasContent("{\"mine\": true}");
    }

    private String storeReport(String kit, String statusOfTwo, String laterKeys) throws IOException {
        String stored = """
                {"kit":"%s","seed":1,"seeds":1,"checks":["%s"],"mutants":{"mute":{"status":"KILLED","killedBy":[]},\
                "two":{"status":"%s","killedBy":[]}},"pit":{"killed":7,"of":9},"survivors":[]%s}""".formatted(kit, SmallReport.ANSWERS, statusOfTwo, laterKeys);
        Files.writeString(folder.resolve("history.json"), "{\"schema\":1,\"reports\":[" + stored + "]}");
        return stored;
    }

    private List<String> describe(Status other) {
        InstructorReport report = SmallReport.report(List.of(SmallReport.ANSWERS), other);
        return new InstructorFolder(folder, new Backups()).describe(new WrittenScore(report.matrix()));
    }

    private static Snapshot snapshot(Status other) {
        return Snapshot.of(SmallReport.report(List.of(SmallReport.ANSWERS), other));
    }

    private InstructorReport write(Status other) {
        return new InstructorFolder(folder, new Backups())
                .write(List.of(SmallReport.report(List.of(SmallReport.ANSWERS), other)))
                .get(0);
    }
}
