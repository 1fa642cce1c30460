package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegradeTest {

    @TempDir
    private Path folder;

    @Test
    void resultsOfTestsAreComparedByScoreAndKilledMutants() {
        assertThat(Regrade.changes(resultsKilling(2), resultsKilling(3)))
                .containsExactly("ada: score 20.0, mutants killed: 2 -> score 30.0, mutants killed: 3\n");
        assertThat(Regrade.changes(resultsKilling(2), resultsKilling(2))).isEmpty();
    }

    @Test
    void resultsOfANewerFormatAreRefused() {
        Path newer = resultsKilling(3);
        OutputFolder.writeFile(newer.resolve(ResultsFormat.FILE), "{\"format\": 14}");

        assertThatThrownBy(() -> Regrade.changes(resultsKilling(2), newer))
                .hasMessageContaining("has the results of a newer release");
    }

    private Path resultsKilling(int killed) {
        Path results = folder.resolve("killing-" + killed);
        OutputFolder.writeFile(results.resolve("grades.csv"), "name,folder\nada,ada\n");
        OutputFolder.writeFile(
                results.resolve("reports/ada/tests.json"),
                "{\"verdict\": \"GRADED\", \"score\": " + 10.0 * killed + ", \"killed\": " + killed + "}");
        return results;
    }
}
