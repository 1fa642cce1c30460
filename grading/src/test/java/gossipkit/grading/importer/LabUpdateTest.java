package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.importer.migration.CourseMigration;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabUpdateTest {
    private static final String TOLL = "class Toll { static int of(int axles) { return 4 * axles; } }";
    private static final String TESTS = "import org.junit.jupiter.api.*; import org.junit.jupiter.params.*;"
            + " import org.junit.jupiter.params.provider.*;" + """
            class TollTest {
                @Tag("points=3") @ParameterizedTest @ValueSource(ints = {1, 2}) void car(int axles) { assert Toll.of(axles) > 0; }
                @Tag("points=0.5") @Test void bus() { assert Toll.of(3) == 12; }
                @Test void broken() { assert false; }
                %s
            }
            """;
    private static final String JUNIT_3 =
            "public class CartTest extends junit.framework.TestCase { public void testCart() { assertEquals(0, Toll.of(0)); } }";

    @TempDir
    private Path folder;

    private String update(String lab, Optional<Path> from, String options) {
        return new LabImport(new CourseFolder(folder.resolve("course")), lab, alone -> 0, what -> {})
                .update(from, new SampleExercise(folder).options(options));
    }

    @Tag("ci")
    @Test
    void anUpdateKeepsWhatTheTeacherHasSetAndAFailedOneKeepsEverything() throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/Toll.java", TOLL)
                .with("in/TollTest.java", TESTS.formatted(""))
                .with("in/CartTest.java", JUNIT_3);
        assertThat(exercise.importWith(exercise.options("--hidden TollTest#bus --exclude toll.broken")))
                .containsPattern("cart.test-cart +13.0")
                .containsPattern("toll.bus +6.7 +hidden");
        Path lab = folder.resolve("course/labs/own");
        String hint = "      # Asked in week 1.\n      hints: {car: Mind the sign.} # short\n";
        exercise.with(
                        "course/labs/own/lab.yaml",
                        Files.readString(lab.resolve("lab.yaml"))
                                        .replace("points: 13", "points: 40")
                                        .replace("points: 87", "points: 60")
                                + hint)
                .with("course/labs/own/starter/Toll.java", "class Toll { edited }")
                .with("course/labs/own/mutants/own-mine.diff", "origin: exam")
                .with(
                        "course/labs/own/project/TollTest.java",
                        TESTS.formatted("@Test void van() { Toll.of(5); }").replace("1, 2", "1, 2, 3"));

        assertThat(update("own", Optional.empty(), ""))
                .contains("toll.van earns nothing", "toll.broken. To count it, delete it from leftOut")
                .containsPattern("toll.bus +4.6 +hidden");
        assertThat(lab.resolve("lab.yaml"))
                .content()
                .contains(hint, "points: 40", "toll.broken")
                .containsPattern("byRow:\\s+car: 3");
        assertThat(lab.resolve("starter/Toll.java")).hasContent("class Toll { edited }");
        assertThat(lab.resolve("mutants/own-mine.diff")).exists();
        Schemas.assertValid(lab.resolve("lab.yaml"));

        exercise.with("in/TollTest.java", TESTS.formatted("").replace("bus", "coach"));
        assertThat(new ProjectFolder(exercise.draft("")).visibleText("TollTest.java"))
                .as("a hidden test under a new name")
                .doesNotContain("coach");

        SortedMap<String, byte[]> before = CodeSources.contents(lab, path -> true);
        exercise.with("in/Toll.java", TOLL.replace('4', '5'));
        assertThatThrownBy(() -> update("own", Optional.of(folder.resolve("in")), ""))
                .hasMessageContaining("fails toll.coach");
        assertThat(CodeSources.contents(lab, path -> true))
                .usingRecursiveComparison()
                .isEqualTo(before);
    }

    @Tag("weekly")
    @ParameterizedTest
    @CsvSource({"1.2.0, shelf", "1.3.0, till"})
    void aLabOfAnEarlierReleaseKeepsItsChecks(String release, String lab) throws IOException {
        CodeSources.write(
                CodeSources.contents(Path.of("src/test/resources/releases/" + release + "/imported.zip"), path -> true),
                folder);
        Path old = folder.resolve("course/labs/" + lab);
        SampleExercise exercise = new SampleExercise(folder);
        // The teacher's project, put together again. The reference comes last, and replaces starter and stubs.
        for (String module : List.of("exercise", "tests", "solution")) {
            for (Path file : CourseFolder.files(old.resolve(module + "/src"))) {
                exercise.with(
                        "in/" + file.getFileName(),
                        TextFile.read(file)
                                .replaceAll("@gossipkit\\S+", "")
                                .replaceAll("gossipkit\\.(\\w+\\.)?" + lab, "shop"));
            }
        }
        new CourseMigration(new CourseFolder(folder.resolve("course")), notice -> {}).run();

        assertThat(update(lab, Optional.of(folder.resolve("in")), ""))
                .contains("hidden")
                .doesNotContain("New check", "Removed check", "In no task");
        Schemas.assertValid(old.resolve("lab.yaml"));
    }
}
