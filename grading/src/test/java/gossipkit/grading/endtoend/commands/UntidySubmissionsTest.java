package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A correct class gets its points whatever lies beside it, and its report names the files. */
class UntidySubmissionsTest {

    private static final Lab VERSIONS = Labs.of("versions");

    @TempDir
    private Path folder;

    private final StringWriter screen = new StringWriter();

    @Test
    @Tag("weekly")
    void theReferenceAmongLeftoversGetsAllPointsOfItsFirstTaskInTheSandbox() throws Exception {
        Lab lab = Labs.flagship();

        assertThat(gradeFirstTask(lab, "process").get("score").asInt())
                .isEqualTo(lab.items().getFirst().points().intValueExact());
    }

    @Test
    void eachReportSaysWhichFileWasGradedAndWhichWerePassedOver() throws Exception {
        JsonNode report = gradeFirstTask(VERSIONS, "none");

        assertThat(report.get("passed").asBoolean()).isTrue();
        assertThat(report.at("/files/graded").asString()).isEqualTo("VersionedRegister (1).java");
        assertThat(report.at("/files/helpers")).extracting(JsonNode::asString).contains("extra/Marker.java");
        assertThat(report.at("/files/passedOver").findValuesAsString("file"))
                .containsExactly(
                        "VersionedRegister - Copy.java",
                        "VersionedRegister.java",
                        "A&B.java",
                        "MyTest.java",
                        "Register.java",
                        "module-info.java");
        for (String file : List.of("report.txt", "report.md", "report.html", "gradescope.json")) {
            assertThat(folder.resolve("out").resolve(file))
                    .content()
                    .contains("VersionedRegister (1).java", "it is the starter", "MyTest.java");
        }
        assertThat(folder.resolve("out/report.html")).content().contains("A&amp;B.java");
    }

    @Test
    @Tag("ci")
    void inABatchIdenticalAnswersShareAGradeButNotTheirFileNames() throws Exception {
        Path tidy = folder.resolve("class/tidy");
        handIn(VERSIONS, tidy, "VersionedRegister.java");
        handInUntidily(VERSIONS, folder.resolve("class/untidy"));
        write(folder.resolve("class/locked.rar"), "Rar!");

        kit(
                "batch",
                folder.resolve("class").toString(),
                "--lab=versions",
                "--no-mutants",
                "--jobs=1",
                "--isolation=none");

        Path out = folder.resolve("class-grades");
        assertThat(screen.toString()).contains("2 graded, 1 UNREADABLE", "graded now: 1", "locked.rar is not a zip");
        assertThat(out.resolve("grades.csv")).content().contains("\nlocked.rar,,");
        assertThat(out.resolve("reports/tidy/report.txt")).content().doesNotContain("passed over");
        assertThat(out.resolve("reports/untidy/report.txt")).content().contains("passed over: MyTest.java");
    }

    private JsonNode gradeFirstTask(Lab lab, String isolation) throws IOException, Ungradable {
        Path submission = folder.resolve("kim");
        Path out = folder.resolve("out");
        handInUntidily(lab, submission);
        String task = lab.items().get(0).id();
        kit("grade", submission.toString(), "--task", task, "--isolation", isolation, "--out", out.toString());
        return new JsonMapper().readTree(out.resolve("report.json").toFile());
    }

    private static void handInUntidily(Lab lab, Path submission) throws IOException, Ungradable {
        String name = lab.exercise().className();
        String head = "package gossipkit.exercise." + lab + ";\n";
        String type = lab.exercise().type().getSimpleName();
        handIn(lab, submission, name + " (1).java");
        Files.copy(KitFolder.find().exercise(lab).resolve(name + ".java"), submission.resolve(name + ".java"));
        write(submission.resolve(name + " - Copy.java"), head + "public class " + name + " { unfinished");
        write(submission.resolve("MyTest.java"), head + "class MyTest { @org.junit.jupiter.api.Test void runs() {} }");
        write(submission.resolve("A&B.java"), "class Main { static { new java.util.Scanner(System.in); } }");
        write(submission.resolve("module-info.java"), "module homework {}");
        write(submission.resolve(type + ".java"), "package " + lab.vocabulary() + "; public interface " + type + " {}");
    }

    /** The reference in the learners' package, with one more helper in a sub-package. */
    private static void handIn(Lab lab, Path submission, String fileName) throws Ungradable {
        String extra = "gossipkit.exercise." + lab + ".extra";
        new Subjects().find(Subject.Reference.argumentFor(lab)).base().files().forEach((file, reference) -> {
            String text = reference.replace("gossipkit.solution.", "gossipkit.exercise.");
            if (file.equals(lab.exercise().file())) {
                String field = "private final Object marker = new " + extra + ".Marker();\n}\n";
                write(submission.resolve(fileName), text.substring(0, text.lastIndexOf('}')) + field);
            } else {
                write(submission.resolve(file), text);
            }
        });
        write(submission.resolve("extra/Marker.java"), "package " + extra + ";\npublic class Marker {}\n");
    }

    private static void write(Path file, String text) {
        OutputFolder.writeFile(file, text);
    }

    private void kit(String... arguments) {
        int status = Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(screen, true))
                .setErr(new PrintWriter(screen, true))
                .execute(arguments);
        assertThat(status).as(screen.toString()).isZero();
    }
}
