package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code kit batch} as typed, on the real kit. */
@Tag("ci")
class BatchKitTest {

    private static final Path DO_NOTHING = Path.of("../mutants/trivial/versions/do-nothing/VersionedRegister.java");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private Path submissions;

    @BeforeEach
    void makeAFolder() throws IOException {
        submissions = Files.createDirectory(folder.resolve("homework"));
    }

    @Test
    void gradesAsGradeDoes() throws IOException {
        Path alice = Files.copy(DO_NOTHING, submissions.resolve("alice.java"));
        Files.writeString(submissions.resolve("bob.java"), "class {");

        assertThat(kit("batch", submissions.toString(), "--lab=versions", "--no-mutants"))
                .isZero();

        assertThat(err.toString()).isEmpty();
        assertThat(out.toString())
                .startsWith("2 submissions: 1 graded, 1 NOT_COMPILED\n")
                .contains("grades: " + folder.resolve("homework-grades/grades.csv"))
                .contains("cohort report: " + folder.resolve("homework-grades/class.html"));
        Path reports = folder.resolve("homework-grades/reports");
        assertThat(reports.resolve("bob.java/report.txt"))
                .content()
                .contains("it does not compile", "VersionedRegister.java:1");
        kit("grade", alice.toString(), "--json");
        assertThat(reports.resolve("alice.java/report.json")).hasContent(out.toString());
        assertThat(reports.resolve("alice.java/report.txt"))
                .content()
                .as("what alice types at home")
                .containsPattern("grading/kit replay \\S+ versions\n")
                .doesNotContain(submissions.toString());
    }

    @Test
    @Tag("weekly")
    void insideTheGraderOnlyWhenAskedFor() throws IOException {
        Files.copy(DO_NOTHING, submissions.resolve("alice.java"));

        assertThat(kit(
                        "batch",
                        submissions.toString(),
                        "--isolation",
                        "none",
                        "--jobs",
                        "1",
                        "--seed",
                        "3",
                        "--no-mutants"))
                .isZero();

        assertThat(folder.resolve("homework-grades/reports/alice.java/report.json"))
                .content()
                .contains("\"seed\": 3,\n  \"isolation\": \"none\"", "\"verdict\": \"GRADED\"");
    }

    @Test
    @Tag("weekly")
    void theClassReportNamesTheMutantThatASubmissionIs() throws Exception {
        KnownMutant mutant = KnownMutants.of(
                        Labs.of("versions"), Equipment.ofKit().mutants().get())
                .get(0);
        Path bob = Files.createDirectory(submissions.resolve("bob"));
        for (var file : new Subjects().find(mutant.argument()).files().entrySet()) {
            Files.writeString(bob.resolve(file.getKey()), file.getValue());
        }
        Equipment ofKit = Equipment.ofKit();
        Equipment withOne = new Equipment(
                ofKit.subjects(),
                ofKit.loader(),
                ofKit.isolated(),
                ofKit.checks(),
                ofKit.settings(),
                () -> List.of(mutant));

        assertThat(kit(withOne, "batch", submissions.toString(), "--anonymous")).isZero();

        Path grades = folder.resolve("homework-grades");
        assertThat(grades.resolve("mutants.csv"))
                .content()
                .isEqualToNormalizingNewlines(
                        "mutant,title,exact,near\n" + mutant.id() + "," + mutant.title() + ",1,0\n");
        assertThat(grades.resolve("submissions.csv"))
                .content()
                .contains("\r\nsubmission-01,")
                .doesNotContain("bob");
        assertThat(grades.resolve("grades.csv")).content().contains("\r\nbob,");
        assertThat(grades.resolve("times.csv")).content().containsPattern("submission-01,\\d{3,}\r\n");
    }

    @Test
    @Tag("weekly")
    void aBatchOfTestsNamesTheEntriesThatItSkips() throws IOException {
        Path alice = Files.createDirectory(submissions.resolve("alice"));
        // It does not compile, so no mutant has to run.
        Files.writeString(
                alice.resolve("RegisterTest.java"),
                "package gossipkit.exercise.versions; class RegisterTest { @Test void writes() { missing(); } }");
        Files.createFile(submissions.resolve(".DS_Store"));

        assertThat(kit("batch", submissions.toString(), "--tests", "--lab", "versions", "--unsafe"))
                .isZero();

        assertThat(out.toString()).contains("skipped, since they are no submissions: .DS_Store\n");
    }

    @Test
    void misuseIsOneLineAndStatusTwo() throws IOException {
        Programs.requireSandbox();
        Path file = Files.writeString(folder.resolve("file"), "");
        assertMisuse("no folder \"nowhere\"", "nowhere");
        assertMisuse("no folder \"" + file, file.toString());
        assertMisuse("there are no submissions in " + submissions, submissions.toString());
        Files.copy(DO_NOTHING, submissions.resolve("alice.java"));
        assertMisuse("--jobs must be at least 1: 0", submissions.toString(), "--jobs", "0");
        assertMisuse("cannot write to " + file, submissions.toString(), "--out", file.toString());
        assertMisuse(
                "inside the folder of submissions",
                submissions.toString(),
                "--out",
                submissions.resolve("x").toString());
        assertMisuse("there is no folder beside /", "/");
        assertMisuse("--hint is 1, 2 or 3", submissions.toString(), "--hint", "9");
        assertThat(folder.resolve("homework-grades")).doesNotExist();
    }

    private void assertMisuse(String message, String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "batch";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        assertThat(kit(all)).as(message).isEqualTo(2);
        assertThat(err.toString()).startsWith("kit: ").contains(message).hasLineCount(1);
        assertThat(out.toString()).isEmpty();
    }

    private int kit(String... arguments) {
        return kit(Equipment.ofKit(), arguments);
    }

    private int kit(Equipment equipment, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        CommandLine kit = Kit.commandLine(equipment);
        kit.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return kit.execute(arguments);
    }

    @Test
    @Tag("weekly")
    void aFolderCalledExerciseBesideTheCallerIsNotTakenForTheStarter(@TempDir Path course) throws Exception {
        Files.createDirectory(course.resolve("exercise"));
        Path alice = Files.createDirectories(course.resolve("class/alice"));
        Files.writeString(alice.resolve("GossipProtocol.java"), "class GossipProtocol {");
        List<String> batch = List.of("batch", "class", "--no-mutants", "--isolation", "none");

        Process kit = new ProcessBuilder(KitProcess.command(List.of(), batch))
                .directory(course.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(kit.inputReader().lines()).anyMatch(line -> line.contains("1 NOT_COMPILED"));
        assertThat(kit.waitFor()).isZero();
    }
}
