package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OldHandoutsTest {

    @TempDir
    private Path handout;

    @ParameterizedTest
    @CsvSource({"2.0.0, true", "'', true", "<<<<<<< HEAD, true", "100.0.0, false"})
    void theVersionFileTellsWhetherAHandoutIsOlder(String version, boolean isOlder) {
        OutputFolder.writeFile(handout.resolve(Contents.VERSION_FILE), version + "\n");

        assertThat(OldHandouts.isOlderThanKit(handout)).isEqualTo(isOlder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"grading/jars/kit.jar", "grading/kit"})
    void aHandoutWithoutAVersionFileIsOlder(String file) {
        OutputFolder.writeFile(handout.resolve(file), "");

        assertThat(OldHandouts.isOlderThanKit(handout)).isTrue();
    }

    @Test
    void anEmptyFolderIsNoOlderHandout() {
        assertThat(OldHandouts.isOlderThanKit(handout)).isFalse();
    }
}
