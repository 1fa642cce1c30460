package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PlatformTest {

    @TempDir
    private Path out;

    @ParameterizedTest
    @CsvSource({
        "GITLAB, .gitlab-ci.yml",
        "GITHUB, .github/workflows/grade.yml",
        "CLASSROOM50, autograder.py",
        "VPL, vpl_evaluate.sh",
        "GRADESCOPE, autograder.zip"
    })
    void anInstructorsFileStaysAndNothingIsWritten(Platform platform, String file) throws IOException {
        OutputFolder.writeFile(out.resolve(file), "mine");

        assertThatThrownBy(() -> write(platform))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("nothing written: " + out.resolve(file));
        assertThat(out.resolve(file)).hasContent("mine");
        assertThat(CodeSources.filesIn(out)).containsOnlyKeys(file);
    }

    @Test
    void theKitsOwnFileIsReplacedUntilItIsEdited() throws IOException {
        Path file = out.resolve(".gitlab-ci.yml");
        Platform.GITLAB.writeFiles(out, Labs.of("sets"));
        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));

        write(Platform.GITLAB);
        assertThat(file).content().doesNotContain("sets");

        Files.writeString(file, Files.readString(file) + "  tags: [campus]\n");
        assertThatThrownBy(() -> write(Platform.GITLAB)).isInstanceOf(UsageError.class);
    }

    @ParameterizedTest
    @CsvSource({
        "GITHUB, .github/workflows/grade.yml, java-version: 25, java-version: 26",
        "GITHUB, .github/workflows/grade.yml, timeout-minutes: \\d+, timeout-minutes: 10",
        "GITLAB, .gitlab-ci.yml, temurin-25, temurin-26",
        "GITLAB, .gitlab-ci.yml, only=\"\", only=\"sets\""
    })
    void anEditOfAFilledInValueStays(Platform platform, String path, String before, String after) throws IOException {
        write(platform);
        Path file = out.resolve(path);
        String edited = Files.readString(file).replaceFirst(before, after);
        Files.writeString(file, edited);

        assertThat(Platform.renewWorkflows(out)).isEmpty();
        assertThatThrownBy(() -> write(platform)).hasMessageContaining("was edited");
        assertThat(file).hasContent(edited);
    }

    @ParameterizedTest
    @EnumSource(Platform.class)
    void eachTemplateHasItsChecksum(Platform platform) throws IOException {
        platform.writeFiles(out, Labs.of("seal"));

        for (Path file : CodeSources.filesIn(out).values()) {
            assertThat(Placed.recognises(file))
                    .as("add to checksums.txt: %s for %s", Placed.checksum(Files.readString(file)), file.getFileName())
                    .isTrue();
        }
    }

    private void write(Platform platform) {
        platform.write(
                Checkout.KIT,
                new RecordedFolder(out, new Backups()),
                Labs.flagship(),
                Optional.empty(),
                Optional.empty());
    }
}
