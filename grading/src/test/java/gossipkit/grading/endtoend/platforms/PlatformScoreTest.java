package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the scripts for VPL and Classroom 50 make of a report. A stand-in for {@code grade.sh} writes the report. */
@EnabledOnOs(OS.LINUX)
class PlatformScoreTest {

    @TempDir
    private Path work;

    @TempDir
    private Path kit;

    @ParameterizedTest
    @CsvSource({
        "100.0, 0.00000, 10.00000, 10.0",
        "87.5, 0.00000, 10.00000, 8.75",
        "87.5, 0.00000, 1.00000, 0.875",
        "0.0, 0.00000, 20.00000, 0.0",
        "50.0, 1.00000, 6.00000, 3.5",
        "87.5, '', '', 87.5"
    })
    void vplGetsAGradeInTheRangeOfItsActivity(String score, String min, String max, String grade) throws Exception {
        Files.writeString(
                work.resolve("vpl_environment.sh"),
                "export VPL_GRADEMIN='" + min + "'\nexport VPL_GRADEMAX='" + max + "'\n");

        assertThat(evaluate(grader("GRADED", score, 0)).lines()).endsWith("--|>", "Grade :=>> " + grade);
    }

    @Test
    void bothPlatformsGetTheMarkAndNotTheScoreOfTheCode() throws Exception {
        String grader = grader("GRADED", "90.0", 0).replace("echo 90.0", "echo 54.0");

        assertThat(evaluate(grader).lines()).endsWith("Grade :=>> 54.0");
        assertThat(autograde(grader).status()).isZero();
        assertThat(work.resolve("result.json")).content().contains("\"score\": 540,");
    }

    @Test
    void vplGetsNoGradeForAnActivityWithoutARange() throws Exception {
        Files.writeString(work.resolve("vpl_environment.sh"), "export VPL_GRADEMAX=0.00000\n");

        assertThat(evaluate(grader("GRADED", "100.0", 0)).lines())
                .anyMatch(line -> line.contains("cannot be scaled"))
                .noneMatch(line -> line.startsWith("Grade"));
    }

    @Test
    void vplHandsInSourcesInFolders() throws Exception {
        Files.writeString(Files.createDirectories(work.resolve("my src/swim")).resolve("Answer.java"), "");
        Files.writeString(work.resolve("Top.java"), "");

        assertThat(evaluate(grader("GRADED", "100.0", 0)).lines())
                .containsExactly(
                        "<|--",
                        "This grade is before lateness.",
                        ">./Top.java",
                        ">./my src/swim/Answer.java",
                        "--|>",
                        "Grade :=>> 100.0");
    }

    /** The jail server may have the kit of an earlier release, whose report says "no score" for these mistakes. */
    @ParameterizedTest
    @CsvSource({"UNREADABLE, 3", "AMBIGUOUS, 3", "GRADER_ERROR, 4"})
    void aReportWithoutAScoreIsNoGradeInVpl(String verdict, int status) throws Exception {
        String grader = grader(verdict, "0.0", status);

        assertThat(evaluate(grader).lines()).startsWith("<|--").noneMatch(line -> line.startsWith("Grade"));
    }

    @Test
    void status1WithoutAReportIsAFaultEverywhere() throws Exception {
        String grader = "#!/bin/sh\nexit 1\n";

        Script vpl = evaluate(grader);

        assertThat(vpl.status()).isEqualTo(4);
        assertThat(vpl.lines()).noneMatch(line -> line.startsWith("Grade"));
        assertClassroom50ShowsAnError(grader);
    }

    /** Its runner turns any other exit status than 0 into a score of 0/0. */
    private void assertClassroom50ShowsAnError(String grader) throws Exception {
        assertThat(autograde(grader).status()).isZero();
        assertThat(kit.resolve("outputs")).content().startsWith("status=error\nsummary=The grader itself failed");
        assertThat(work.resolve("release-body.md")).content().contains("not your grade");
        assertThat(work.resolve("result.json")).as("the runner insists on one").exists();
    }

    @Test
    void withoutTheRunnerOfClassroom50AFaultLeavesNotEvenAForgedResult() throws Exception {
        Files.writeString(work.resolve("result.json"), "{\"score\": 1000}");

        assertThat(autograde("#!/bin/sh\nexit 4\n", Map.of()).status()).isNotZero();
        assertThat(work.resolve("result.json")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"85.0, 0, success, passed: 85.0 of 100", "40.5, 1, failure, not passed: 40.5 of 100"})
    void classroom50IsGreenForWhoHasPassed(String score, int status, String colour, String summary) throws Exception {
        assertThat(autograde(grader("GRADED", score, status)).status()).isZero();

        assertThat(Files.readAllLines(kit.resolve("outputs")))
                .containsExactly("status=" + colour, "summary=" + summary + ", before lateness");
    }

    /** Its report.txt lists the files that it was given. */
    private static String grader(String verdict, String score, int status) {
        return """
                #!/bin/sh
                mkdir -p "$2"
                echo %2$s >"$2/mark.txt"
                (cd "$1" && find . -type f | LC_ALL=C sort) | tee "$2/report.txt" >"$2/report.md"
                cat >"$2/report.json" <<END
                {
                  "verdict": "%1$s",
                  "score": %2$s,
                  "maxScore": 100,
                  "passed": %3$s,
                  "bonus": {
                    "score": 7.0,
                    "maxScore": 10
                  },
                  "items": [{"id": "all", "points": %2$s, "maxPoints": 100}]
                }
                END
                exit %4$d
                """.formatted(verdict, score, status == 0, status);
    }

    private Script evaluate(String grader) throws Exception {
        assertThat(Files.writeString(kit.resolve("grade.sh"), grader).toFile().setExecutable(true))
                .isTrue();
        Platform.VPL.writeFiles(work, Swim.LAB);
        assertThat(Script.run(work, List.of("./vpl_evaluate.sh"), Map.of()).status())
                .isZero();
        Files.deleteIfExists(work.resolve("vpl_environment.sh"));
        return Script.run(work, List.of("./vpl_execution"), Map.of("GOSSIP_KIT", kit.toString()));
    }

    private Script autograde(String grader) throws Exception {
        Map<String, String> runner = new HashMap<>();
        Stream.of("CLASSROOM", "ASSIGNMENT", "SUBMISSION_TAG", "COMMIT_URL", "RELEASE_URL", "REVIEW_URL")
                .forEach(name -> runner.put(name, "some"));
        runner.put("GITHUB_OUTPUT", kit.resolve("outputs").toString());
        return autograde(grader, runner);
    }

    private Script autograde(String grader, Map<String, String> runner) throws Exception {
        Programs.require("python3");
        Platform.CLASSROOM50.writeFiles(kit, Swim.LAB);
        zip(grader);
        return Script.run(work, List.of("python3", kit.resolve("autograder.py").toString()), runner);
    }

    private void zip(String grader) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(kit.resolve("gossip-kit.zip")))) {
            zip.putNextEntry(new ZipEntry("gossip-kit/grade.sh"));
            zip.write(grader.getBytes(StandardCharsets.UTF_8));
        }
    }
}
