package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This kit knows the marks that release 1.2.0 has exported, although that kept no record. */
@Tag("slow")
class EarlierMarksTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"moodle", "canvas"})
    void aRegradeReplacesThemButDropsNoCorrection(String platform) throws IOException {
        CodeSources.read(
                new Release("1.2.0").file("marks.zip"),
                zip -> CodeSources.filesIn(zip).forEach((name, file) -> {
                    if (!name.endsWith(".zip")) {
                        OutputFolder.writeFile(folder.resolve(name), TextFile.read(file));
                    }
                }));
        Path results = folder.resolve(platform).resolve("results");
        Path uploaded = Files.copy(results.resolve("gradebook.csv"), folder.resolve("uploaded.csv"));

        String screen = KitRun.of(
                        "batch",
                        results.resolveSibling("submissions"),
                        "--out=" + results,
                        "--roster=" + uploaded,
                        "--late=" + folder.resolve("late.csv"),
                        "--late-cost=5",
                        "--no-mutants",
                        "--isolation=none",
                        "--jobs=1")
                .ending(0);

        assertThat(screen)
                .containsPattern("the upload changes .*Kahn")
                .containsPattern("not written for .*Byron.*no design note: -15.0")
                .containsPattern("not written for .*Young");
    }
}
