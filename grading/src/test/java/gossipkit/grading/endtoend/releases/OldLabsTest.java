package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cards, new labs and imported labs of each release work. They change the class path, so each needs a process. */
@Tag("exhaustive")
class OldLabsTest {

    @TempDir
    private Path folder;

    @Test
    void aCardOfTheLatestReleaseGrades() throws Exception {
        itsCardGrades(Release.latest());
    }

    @ParameterizedTest
    @MethodSource(Release.EACH_WITH_LABS)
    @Tag("weekly")
    void itsCardGrades(Release release) throws Exception {
        release.unpack("sources.zip", "cards/", folder);

        assertThat(kit(1, "grade mutant:last-writer-wins --all-failures"))
                .contains("not passed: ", "    hint  ")
                .containsIgnoringWhitespaces("the last writer wins (A)");
    }

    @Test
    @Tag("weekly")
    void aNewLabOfOneReleaseVerifiesInACourse() throws Exception {
        assertVerify(new Release("1.1.0"), "labs/waters/");
    }

    @ParameterizedTest
    @MethodSource(Release.EACH_WITH_LABS)
    @Tag("weekly")
    void itsNewLabsVerifyInACourse(Release release) throws Exception {
        assertVerify(release, "labs/");
    }

    @Test
    @Tag("weekly")
    void anImportedLabWithAHiddenCheckGivesTheSameScores() throws Exception {
        new Release("1.2.0").unpack("imported.zip", "", folder);
        Path grades = folder.resolve("results/grades.csv");
        List<String> before = Files.readAllLines(grades);

        assertThat(kit(0, "batch submissions --lab shelf --course course --out results --no-mutants --jobs 1"))
                .contains("come from another version");

        assertThat(Files.readAllLines(grades))
                .zipSatisfy(before, (now, then) -> assertThat(now).startsWith(then));
    }

    private void assertVerify(Release release, String labs) throws Exception {
        CourseFolder course = new CourseFolder(release.unpack("sources.zip", labs, folder.resolve("course")));
        Files.createFile(course.settings());

        assertThat(course.ownLabs()).isNotEmpty();
        for (String lab : course.ownLabs()) {
            assertThat(kit(0, "verify --seeds 1 --course course --lab " + lab))
                    .containsPattern("unit tests pass: \\d+ tests");
        }
    }

    private String kit(int status, String line) throws Exception {
        return new WorkingFolder(folder).kit(status, line);
    }
}
