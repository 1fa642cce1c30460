package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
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
        String explained = Files.readString(Checkout.path("grading/docs/MUTATION-REPORTS.md"));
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

    @Test
    void theReportOfAnEarlierReleaseStaysAsItWasStored() throws IOException {
        String stored = """
                {"kit":"1.8.0","seed":1,"seeds":1,"checks":["%s"],"mutants":{},"pit":null,"survivors":[],\
                "variants":null,"written":{"killed":0,"of":0}}""".formatted(SmallReport.ANSWERS);
        Files.writeString(folder.resolve("history.json"), "{\"schema\":1,\"reports\":[" + stored + "]}");

        write(Status.KILLED);

        assertThat(History.in(folder).reports()).hasSize(2);
        assertThat(folder.resolve("history.json")).content().contains(stored);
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

        InstructorFolder reports = new InstructorFolder(folder);

        assertThat(Labs.allWhole()).allMatch(lab -> reports.history(lab).last().isEmpty());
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

    private static Snapshot snapshot(Status other) {
        return Snapshot.of(SmallReport.report(List.of(SmallReport.ANSWERS), other));
    }

    private InstructorReport write(Status other) {
        return new InstructorFolder(folder)
                .write(List.of(SmallReport.report(List.of(SmallReport.ANSWERS), other)))
                .get(0);
    }
}
