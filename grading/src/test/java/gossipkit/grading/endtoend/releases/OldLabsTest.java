package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.importer.migration.CourseMigration;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Old cards, new labs and imported labs work. They change the class path, so each needs a process. */
@Tag("ci")
class OldLabsTest {

    private static final String CHECK = "course check --course course";

    @TempDir
    private Path folder;

    @Test
    void aCardOfTheLatestReleaseGrades() throws Exception {
        assertItsCardGrades(Release.latest());
    }

    /** {@code OldCardsTest} reads the cards of all releases. */
    @Test
    @Tag("weekly")
    void aCardOfTheFirstReleaseWithLabsGrades() throws Exception {
        assertItsCardGrades(new Release("64d0339f"));
    }

    private void assertItsCardGrades(Release release) throws Exception {
        release.unpack("sources.zip", "cards/", folder);

        assertThat(kit(1, "grade mutant:last-writer-wins --all-failures"))
                .contains("not passed: ", "    hint  ")
                .containsIgnoringWhitespaces("the last writer wins (A)");
    }

    /** From 1.2.0, the new labs have the same code. */
    static Stream<Release> withDistinctNewLabs() {
        return Stream.of(new Release("64d0339f"), new Release("1.1.0"), Release.latest());
    }

    @ParameterizedTest
    @MethodSource("withDistinctNewLabs")
    @Tag("weekly")
    void itsNewLabsVerifyInACourse(Release release) throws Exception {
        CourseFolder course = new CourseFolder(release.unpack("sources.zip", "labs/", folder.resolve("course")));
        Files.createFile(course.settings());

        assertThat(course.ownLabs()).isNotEmpty();
        for (String lab : course.ownLabs()) {
            assertThat(kit(0, "verify --seeds 1 --course course --lab " + lab))
                    .containsPattern("unit tests pass: \\d+ tests");
        }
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

    @Test
    @Tag("weekly")
    void anImportedLabWithAnInterfaceVerifiesAndCanBeUpdated() throws Exception {
        new Release("1.2.0").unpack("imported.zip", "course/", folder);

        assertThat(kit(0, "verify --seeds 1 --lab shelf --course course")).contains("that it declares: 15 of 15");
        assertThat(kit(0, "lab import shelf --update --course course")).doesNotContain("New check", "Removed check");
    }

    @Test
    @Tag("weekly")
    void ofTwoCommandsAtOnceOneMigratesTheCourse(@TempDir Path alone) throws Exception {
        new Release("1.3.0").unpack("imported.zip", "course/", folder);
        new Release("1.3.0").unpack("imported.zip", "course/", alone);
        new CourseMigration(new CourseFolder(alone.resolve("course")), notice -> {}).run();
        FutureTask<String> other = new FutureTask<>(() -> kit(0, CHECK));

        new Thread(other).start();
        List<String> outputs = List.of(kit(0, CHECK), other.get());

        assertThat(outputs).allMatch(output -> output.contains("your own lab: Till"));
        assertThat(outputs)
                .filteredOn(output -> output.contains("now has today's form"))
                .hasSize(1);
        assertThat(filesOfCourse(folder)).usingRecursiveComparison().isEqualTo(filesOfCourse(alone));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("weekly")
    void aReadOnlyCourseSaysHowToMigrateItAndOpensAfterwards() throws Exception {
        new Release("1.5.0").unpack("imported.zip", "course/", folder);
        SortedMap<String, byte[]> before = filesOfCourse(folder);

        assertThat(checkReadOnlyCourse(2)).contains("Permission denied", "as a user who may write there");
        assertThat(filesOfCourse(folder)).usingRecursiveComparison().isEqualTo(before);

        kit(0, CHECK);
        assertThat(checkReadOnlyCourse(0)).contains("your own lab: Till");
    }

    private String checkReadOnlyCourse(int status) throws Exception {
        List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            // Without this capability, permissions apply to root too.
            Programs.require("setpriv");
            command.addAll(List.of("setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"));
        }
        command.addAll(KitProcess.command(List.of(), List.of(CHECK.split(" "))));
        WorkingFolder instructor = new WorkingFolder(folder);
        instructor.run(0, List.of("chmod", "-R", "a-w", "course"));
        try {
            return instructor.run(status, command);
        } finally {
            instructor.run(0, List.of("chmod", "-R", "u+w", "course"));
        }
    }

    private static SortedMap<String, byte[]> filesOfCourse(Path parent) throws IOException {
        return CodeSources.contents(parent.resolve("course"), path -> true);
    }

    private String kit(int status, String line) throws Exception {
        return new WorkingFolder(folder).kit(status, line);
    }
}
