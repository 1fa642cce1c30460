package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldHandoutsTest {

    private static final String LEARNERS_JARS = "grading/jars/gossipkit/gossipkit-learners/";

    @TempDir
    private Path handout;

    @ParameterizedTest
    @CsvSource({"1.3.0-57a18326, true", "1.8.0-57a18326, true", "1.9.0-57a18326, false"})
    void withoutAVersionFileTheJarsTellWhetherItGradesOnlyCode(String jars, boolean onlyCode) throws IOException {
        Files.createDirectories(handout.resolve(LEARNERS_JARS + jars));

        assertThat(OldHandouts.gradesOnlyCode(handout)).isEqualTo(onlyCode);
    }

    @Test
    void theVersionFileCountsAlthoughAnOldFolderOfJarsIsLeft() throws IOException {
        Files.createDirectories(handout.resolve(LEARNERS_JARS + "1.8.0-57a18326"));
        OutputFolder.writeFile(handout.resolve(Contents.VERSION_FILE), "2.0.0\n");

        assertThat(OldHandouts.gradesOnlyCode(handout)).isFalse();
    }
}
