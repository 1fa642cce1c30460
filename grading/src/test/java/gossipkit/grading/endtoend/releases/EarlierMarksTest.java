package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This kit knows the marks that a release has exported, although 1.2.0 kept no record of them. */
@Tag("ci")
class EarlierMarksTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"moodle", "canvas"})
    @Tag("weekly")
    void aRegradeReplacesThemButDropsNoCorrection(String platform) throws IOException {
        assertThat(regrade("1.2.0", platform))
                .containsPattern("Kahn.*: 80.0 passed -> 90.0 passed")
                .containsPattern("the upload changes .*Kahn")
                .containsPattern("not written for .*Byron.*no design note: -15.0")
                .containsPattern("not written for .*Young");
    }

    @Test
    void marksOfTheLatestReleaseKeepTheirAdjustments() throws IOException {
        aRegradeReplacesThemAndAppliesTheAdjustmentsThatTheFolderHasKept(
                Release.latest().name(), "canvas");
    }

    /** Each of these releases keeps a record that the one before lacks. The platforms take turns. */
    @ParameterizedTest
    @CsvSource({"1.3.0, moodle", "1.4.0, canvas", "1.5.0, moodle", "1.6.0, canvas", "2.0.0, moodle"})
    @Tag("weekly")
    void aRegradeReplacesThemAndAppliesTheAdjustmentsThatTheFolderHasKept(String release, String platform)
            throws IOException {
        assertThat(regrade(release, platform))
                .containsPattern("Kahn.*: 80.0 passed -> 90.0 passed")
                .containsPattern("the upload changes .*Kahn")
                .containsPattern("Byron.*final mark: 85.0 .*no design note: -15.0")
                .doesNotContain("the code has changed since")
                .doesNotContainPattern("(not written for|the upload changes) .*Byron")
                .containsPattern("not written for .*Young");
    }

    /** Grades again after the upload of the release's marks, with a lower cost for a late day. */
    private String regrade(String release, String platform) throws IOException {
        new Release(release).unpack("marks.zip", "", folder);
        Path results = folder.resolve(platform).resolve("results");
        Path uploaded = Files.write(folder.resolve("uploaded.csv"), rosterAfterUpload(results, platform));

        return KitRun.of(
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
    }

    /** The file of a release may have only the changed rows. The last learner's mark is the teacher's, and stays. */
    private static List<String> rosterAfterUpload(Path results, String platform) throws IOException {
        Path changed = results.resolve(platform).resolve("marks.csv");
        if (Files.notExists(changed)) {
            return Files.readAllLines(results.resolve("gradebook.csv"));
        }
        List<String> roster = Files.readAllLines(results.resolveSibling("roster.csv"));
        return Stream.concat(Files.readAllLines(changed).stream(), Stream.of(roster.get(roster.size() - 1)))
                .toList();
    }
}
