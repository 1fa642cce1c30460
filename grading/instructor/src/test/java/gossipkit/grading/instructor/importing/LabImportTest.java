package gossipkit.grading.instructor.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gossipkit.grading.core.base.ClassArchives;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LabImportTest {

    private static final Path SHELF = Path.of("src/test/resources/exercises/shelf");
    private static final String SOURCES = "src/main/java/org/school/shelf/";

    @TempDir
    private Path folder;

    @Test
    void theStarterHasWhatTheTestsCallAndNothingElseOfTheReference() throws IOException {
        try (ExerciseFolder sources = new ExerciseFolder(SHELF, folder)) {
            Exercise exercise = new Exercise(sources, Optional.empty());
            LabFiles files = new LabFiles("shelf", exercise);
            SortedMap<String, String> texts = files.of(Task.of(exercise), List.of());

            assertThat(exercise.vocabulary())
                    .extracting(ExerciseFolder.Source::name)
                    .containsExactly("Book", "Full", "Shelf");
            assertThat(Task.of(exercise)).extracting(Task::id).containsExactlyInAnyOrder("filling", "lending");
            assertThat(texts.get(files.starter()))
                    .contains(
                            "public static WoodenShelf small()",
                            "public void add(Book... books) throws Full",
                            "SMALL = 2;")
                    .doesNotContain("secret", "made", "isEmpty");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "static Stack of() { return new Pile(); } | | | Stack uses Pile",
                " | int size; | new Pile().size++; | Pile has the field size",
                " | enum Kind { A } | Object kind = Pile.Kind.A; | Pile has the nested type Kind",
                " | | new Pile() {}; | Pile has a subclass among the tests",
                " | int broken = ; | | Pile.java, line 1: does not compile"
            })
    void whatCannotBeSeparatedIsRefusedAndNothingIsWritten(
            String inInterface, String inClass, String inTest, String reason) throws IOException {
        Path exercise = pile(inInterface, inClass, inTest);

        assertThatThrownBy(() -> importFrom(exercise))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(reason);
        assertThat(folder.resolve("course")).doesNotExist();
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "void save(java.io.File file); | public void save(java.io.File file) {} | | save(File) uses java.io.File",
                " | | org.junit.jupiter.api.Assertions.fail(\"no\"); | the reference fails pile.works: no (at PileTest.java:1)",
                " | long made = System.nanoTime(); | | the reference cannot be graded"
            })
    void whatCannotBeGradedIsRefusedAndNothingIsWritten(
            String inInterface, String inClass, String inTest, String reason) throws IOException {
        whatCannotBeSeparatedIsRefusedAndNothingIsWritten(inInterface, inClass, inTest, reason);
    }

    @Tag("exhaustive")
    @Test
    void anImportedLabGivesTheSameReportAtHomeAndInTheSandbox() throws IOException, InterruptedException {
        assertThat(importFrom(SHELF))
                .contains(
                        "filling.is-not-ready: it is skipped", "filling.a-new-book-is-there: it passes without calling")
                .containsPattern("[1-9]\\d of \\d+ mutants");
        Files.writeString(folder.resolve("course/course.yaml"), "");
        Path submission = Files.createDirectory(folder.resolve("ada"));
        Files.copy(SHELF.resolve(SOURCES + "Shelf.java"), submission.resolve("Shelf.java"));
        Files.writeString(
                submission.resolve("WoodenShelf.java"),
                Files.readString(SHELF.resolve(SOURCES + "WoodenShelf.java"))
                        .replace("found.ifPresent(Book::lend);", "")
                        .replace("new Full(capacity)", "new IllegalStateException(\"full\")"));

        JsonNode atHome = grade(submission, "none");
        assertThat(atHome.get("score").asDouble()).isEqualTo(77.5);
        assertThat(atHome.toString()).contains("LendingTest.java:", "woodenShelf1");
        assertThat(grade(submission, "process")).isEqualTo(atHome);
    }

    private JsonNode grade(Path submission, String isolation) throws IOException, InterruptedException {
        Path out = folder.resolve(isolation);
        List<String> line = List.of(
                "grade",
                submission.toString(),
                "--isolation",
                isolation,
                "--out",
                out.toString(),
                "--course",
                folder.resolve("course").toString());
        // As after the launcher has written its archives, which know no course.
        Path archives = Files.createDirectories(folder.resolve("archives"));
        Files.writeString(archives.resolve("host.jar"), "without the lab");
        Files.writeString(archives.resolve("host.jsa"), "without the lab");
        Process kit = new ProcessBuilder(
                        KitProcess.command(List.of("-D" + ClassArchives.FOLDER + "=" + archives), line))
                .redirectErrorStream(true)
                .start();
        String said = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kit.waitFor()).as(said).isZero();
        return ((ObjectNode)
                        new ObjectMapper().readTree(out.resolve("report.json").toFile()))
                .without(List.of("isolation", "box"));
    }

    private String importFrom(Path exercise) {
        return new LabImport(new CourseFolder(folder.resolve("course")), "own", what -> {})
                .from(exercise, Optional.empty());
    }

    private Path pile(String inInterface, String inClass, String inTest) throws IOException {
        Path exercise = Files.createDirectory(folder.resolve("pile"));
        Files.writeString(
                exercise.resolve("Stack.java"),
                "interface Stack { int top(); %s }".formatted(Objects.toString(inInterface, "")));
        Files.writeString(
                exercise.resolve("Pile.java"),
                "class Pile implements Stack { public int top() { return 1; } %s }"
                        .formatted(Objects.toString(inClass, "")));
        Files.writeString(
                exercise.resolve("PileTest.java"),
                "class PileTest { @org.junit.jupiter.api.Test void works() { new Pile().top(); %s } }"
                        .formatted(Objects.toString(inTest, "")));
        return exercise;
    }
}
