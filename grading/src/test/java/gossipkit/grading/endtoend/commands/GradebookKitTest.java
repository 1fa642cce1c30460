package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** From a platform's download to its import file. */
class GradebookKitTest {

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void aClassIsGradedCommentedAdjustedAndCompared() throws Exception {
        String mutant = KnownMutants.of(
                        Labs.of("versions"), Equipment.ofKit().mutants().get())
                .get(0)
                .id();
        handIn("solution:versions", "class/byronada_LATE_21_901_%s-1.java");
        handIn("mutant:" + mutant, "class/Grace Hopper_22_assignsubmission_file/%s.java");
        handIn("mutant:" + mutant, "class/Alan Turing_23_assignsubmission_file_%s.java");
        handIn("solution:rumour", "class/Kurt_24_assignsubmission_file/%s.java");
        handIn("solution:versions", "2025/emmy/%s.java");
        Path roster = write("roster.csv", "Name,Feedback comments\nAda Byron\nGrace Hopper\nAlan Turing\nKurt\nJohn\n");

        assertThat(batch("old", "--roster", roster, "--earlier", folder.resolve("2025")))
                .contains("4 submissions: 3 graded, 1 NOT_FOUND", "no mark for John: handed in nothing")
                .contains("from Canvas (1)", "from Moodle (3)", "4 marks written to column \"versions\", out of 100");
        JsonNode report =
                new JsonMapper().readTree(folder.resolve("old/class.json").toFile());
        assertThat(report.at("/similar/0/known"))
                .extracting(JsonNode::asString)
                .containsExactly("2025/emmy", "the reference");
        String check = report.at("/shared/0/check").asString();

        handIn("solution:versions", "class/Grace Hopper_22_assignsubmission_file/%s.java");
        write("new/batch.lock", "");
        write("new/exports.json", Files.readString(folder.resolve("old/exports.json")));
        batch(
                "new",
                "--roster",
                folder.resolve("old/gradebook.csv"),
                "--late",
                write("late.csv", "Ada Byron,4"),
                "--adjust",
                write("adjust.csv", "Ada Byron,2.5,found a typo"),
                "--comments",
                write("comments.csv", check + ",Read V1 again"));

        assertThat(folder.resolve("new/gradebook.csv"))
                .content()
                .containsPattern("Ada Byron,\"final mark: 62.5 of 100, not passed; [^\"]*\",62.5\r\n")
                .containsPattern("Kurt,\"?not graded: .*,0.0\r\n")
                .contains("Grace Hopper,passed: 100.0 of 100,100.0\r\n", "John,,\r\n");
        for (String file : List.of("report.txt", "report.md", "report.html")) {
            assertThat(folder.resolve("new/reports/byronada_21/" + file))
                    .content()
                    .contains("final mark: 62.5 of 100, not passed", "4 days late: -40.0", "found a typo: +2.5")
                    .doesNotContain("Read V1");
            assertThat(folder.resolve("new/reports/Alan Turing_23/" + file))
                    .content()
                    .contains("Read V1 again");
        }
        assertThat(KitRun.of("compare", folder.resolve("old"), folder.resolve("new"))
                        .ending(1))
                .contains("not passed -> 100.0 passed", "now passes  " + check, "final mark 62.5", "changed grades: 2")
                .doesNotContain("Turing");
        KitRun.of("compare", folder.resolve("new"), folder.resolve("new")).ending(0);
        assertThat(KitRun.of("compare", folder, folder).ending(2)).contains("no grades.csv");
    }

    @Test
    @Tag("weekly")
    void withoutTheLabAndWithASecretSeedMoodleGetsLateMarksAndTheLearnersReports() throws Exception {
        handIn("solution:versions", "class/Ada Byron_21_assignsubmission_file/%s.java");
        write("class/Kurt_22_assignsubmission_file/VersionedRegister.java", "class VersionedRegister { \\ }");
        Path worksheet = write("sheet.csv", """
        Identifier,Full name,Status,Grade,Maximum grade,Feedback comments
        Participant 21,Ada Byron,Submitted for grading - 5 hours late,,20,
        Participant 22,Kurt,Draft (not submitted),,20,
        """);
        // Only its owner can read a temporary file.
        Path seed = Files.createTempFile(folder, "seed", ".txt");
        Files.writeString(seed, KitRun.of("hidden-seed").ending(0));
        Path out = folder.resolve("class-grades");

        assertThat(KitRun.of(
                                "batch",
                                folder.resolve("class"),
                                "--no-mutants",
                                "--jobs=1",
                                "--unsafe",
                                "--roster",
                                worksheet,
                                "--late-from-roster",
                                "--hidden-seed",
                                seed)
                        .ending(0))
                .contains("graded as the lab versions", "check Kurt: this is a draft", "(2 reports)");
        assertThat(out.resolve("moodle/marks.csv"))
                .content()
                .contains(",18.00,", "&#92;")
                .doesNotContain("\\");
        try (ZipFile zip = new ZipFile(out.resolve("moodle/feedback.zip").toFile())) {
            assertThat(zip.getInputStream(zip.getEntry("Participant_21_assignsubmission_file/report.html")))
                    .hasBinaryContent(Files.readAllBytes(out.resolve("reports/Ada Byron_21/report.html")));
        }
        assertThat(KitRun.of("batch", folder.resolve("class"), "--lab=rumour").ending(2))
                .contains("use --lab versions");
    }

    private String batch(String out, Object... options) {
        Stream<Object> usual = Stream.of(
                "batch",
                folder.resolve("class"),
                "--lab=versions",
                "--no-mutants",
                "--isolation=none",
                "--jobs=1",
                "--out",
                folder.resolve(out));
        return KitRun.of(Stream.concat(usual, Stream.of(options)).toArray()).ending(0);
    }

    private void handIn(String subject, String pattern) throws Ungradable {
        new Subjects()
                .find(subject)
                .files()
                .forEach((file, text) -> write(pattern.formatted(file.replace(".java", "")), text));
    }

    private Path write(String file, String text) {
        OutputFolder.writeFile(folder.resolve(file), text);
        return folder.resolve(file);
    }
}
