package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.mutation.report.SchemaJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.pitest.mutationtest.DetectionStatus;

/** PIT's own definition says which of its statuses are kills. */
class PitStatusTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"NOT_STARTED", "STARTED"})
    void aFileWithAMutantThatWasNotTriedHasNoScore(DetectionStatus status) {
        assertThatThrownBy(() -> read(status))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("has not tried 1 of its 2 mutants");
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NOT_STARTED", "STARTED"},
            mode = EnumSource.Mode.EXCLUDE)
    void theScoreAndTheJsonCountWhatPitCallsDetected(DetectionStatus status) throws IOException {
        PitResults results = new PitResults(List.of(SmallReport.mutation("MathMutator", status.name())));
        String json =
                SchemaJson.of(SmallReport.report().with(new PitFindings(SmallReport.ofReference(results), List.of())));

        assertThat(read(status).entries()).hasSize(2);
        assertThat(results.score()).isEqualTo(new Score(status.isDetected() ? 1 : 0, 1));
        assertThat(json.substring(json.indexOf("MathMutator")))
                .containsPattern(
                        "\"status\": \"" + (status.isDetected() ? "(Killed|Timeout)" : "(Survived|NoCoverage)"));
    }

    private PitFile read(DetectionStatus status) throws IOException {
        String xml = "<mutations><mutation status='KILLED'/><mutation status='" + status + "'/></mutations>";
        return PitFile.read(Files.writeString(folder.resolve("mutations.xml"), xml), PitLookup.COMMAND);
    }
}
