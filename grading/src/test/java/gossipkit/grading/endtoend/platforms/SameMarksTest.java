package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A course with parts and a late policy gives the same marks in a batch and on Gradescope. */
@EnabledOnOs(OS.LINUX)
@Tag("weekly")
class SameMarksTest {

    private static final DateTimeFormatter BRIGHTSPACE =
            DateTimeFormatter.ofPattern("MMM d, yyyy hmm a", Locale.ENGLISH);
    private static final String TESTS =
            "grading/src/test/resources/own-tests/ordinary/versions/11-csv/CompareTest.java";

    @TempDir
    private Path folder;

    private record Upload(String name, String subject, boolean hasTests, String time) {}

    @BeforeEach
    void packageTheCourse() throws Exception {
        Programs.requireSandbox();
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), """
                labs:
                  versions:
                    deadline: 2027-03-01 23:59 Europe/Lisbon
                    late: {perDay: 15%, maxDays: 4}
                    parts: {code: 70, tests: 30}
                """);
        kit("package", "gradescope", "--out=.");
        UnpackedKit.unpack(folder.resolve("autograder.zip"), Files.createDirectory(folder.resolve("source")));
    }

    @Test
    void threeSubmissionsGetTheMarksOfABatch() throws Exception {
        List<Upload> uploads = List.of(
                new Upload("Ada", "solution:versions", true, "2027-03-01T23:59"),
                new Upload("Bob", "solution:versions", false, "2027-03-02T00:00"),
                new Upload("Cyd", "versions", true, "2027-03-03T09:00"));
        List<JsonNode> results = new ArrayList<>();
        for (Upload upload : uploads) {
            results.add(autograde(upload));
            String time = LocalDateTime.parse(upload.time()).format(BRIGHTSPACE);
            handIn(
                    upload,
                    folder.resolve("class/5010" + results.size() + "-880011 - " + upload.name() + " Lee - " + time));
        }

        kit("batch", "class", "--no-mutants", "--jobs=1");

        JsonNode ofCyd = results.getLast();
        assertThat(ofCyd.get("score").asDouble()).isStrictlyBetween(0.0, 21.0);
        assertThat(ofCyd.get("output").asString())
                .startsWith("final mark: ")
                .contains("code: 0.0 of 70", "2 days late", "CompareTest");
        List<String> marks =
                results.stream().map(one -> one.get("score").asString()).toList();
        assertThat(marks).doesNotHaveDuplicates().contains("59.5");
        assertThat(Files.readAllLines(folder.resolve("class-grades/final.csv")).stream()
                        .skip(1)
                        .map(line -> line.split(",")[3]))
                .containsExactlyElementsOf(marks);
    }

    private JsonNode autograde(Upload upload) throws Exception {
        new TemporaryFolder(folder.resolve("submission")).close();
        handIn(upload, folder.resolve("submission"));
        Files.writeString(folder.resolve("submission_metadata.json"), """
                {"created_at": "%s:20.5Z", "users": [{"id": 1}],
                 "assignment": {"due_date": "2027-03-01T15:59:00.000000-08:00", "total_points": "100.0"}}
                """.formatted(upload.time()));
        run(List.of("source/run_autograder"));
        return new ObjectMapper()
                .readTree(folder.resolve("results/results.json").toFile());
    }

    private static void handIn(Upload upload, Path to) throws Exception {
        new Subjects(Checkout.KIT).find(upload.subject()).files().forEach(new OutputFolder(to)::write);
        if (upload.hasTests()) {
            Files.copy(Checkout.path(TESTS), to.resolve("CompareTest.java"));
        }
    }

    private void kit(String... arguments) throws Exception {
        List<String> command = KitProcess.command(List.of(), List.of(arguments));
        command.addAll(List.of("--lab=versions", "--course=course"));
        run(command);
    }

    private void run(List<String> command) throws Exception {
        Script script = Script.run(folder, command, Map.of("AUTOGRADER_ROOT", folder.toString()));
        assertThat(script.status()).as(script.toString()).isZero();
    }
}
