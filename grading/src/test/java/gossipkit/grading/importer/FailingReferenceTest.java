package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Courses whose checks the reference fails, such as a hidden test that needs more memory than the sandbox has. */
@Tag("weekly")
class FailingReferenceTest {
    private static final String CARD = """
            id: lamp
            title: Lamp
            passMark: 50
            exercise:
              class: Lamp
              imported:
                files: {learner: [Lamp.java], private: [LampTest.java]}
              items:
                light: {class: LampTest, category: Core, points: 100}
            """;

    @TempDir
    Path course;

    private Program.Result kit(String... arguments) throws IOException {
        Program kit = new Program(KitProcess.command(List.of(), List.of(arguments))).mergingErrors();
        kit.environment().put("GOSSIPKIT_COURSE", course.toString());
        return kit.run();
    }

    private Path writeLab(int shift) {
        Path lab = course.resolve("labs/lamp");
        OutputFolder.writeFile(course.resolve("course.yaml"), "");
        OutputFolder.writeFile(lab.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(lab.resolve("starter/src/Lamp.java"), "class Lamp { static int watts = 0; }");
        OutputFolder.writeFile(lab.resolve("project/Lamp.java"), "class Lamp { static int watts = 9; }");
        OutputFolder.writeFile(lab.resolve("project/LampTest.java"), """
                class LampTest {
                    @org.junit.jupiter.api.Test void floods() { assert new byte[Lamp.watts << %d].length > 0; }
                }
                """.formatted(shift));

        return lab;
    }

    @Test
    void aWrongCountOfRowsStopsTheBatchBeforeAMarkChanges(@TempDir Path work) throws IOException {
        Path lab = writeLab(1);
        OutputFolder.writeFile(work.resolve("in/ada/Lamp.java"), "class Lamp { static int watts = 9; }");
        String[] batch = {"batch", work.resolve("in").toString(), "--isolation=none", "--no-mutants", "--jobs=1"};
        assertThat(kit(batch).output()).contains("graded now: 1;");
        Map<String, byte[]> before = CodeSources.contents(work, name -> true);

        OutputFolder.writeFile(lab.resolve("lab.yaml"), CARD.replace("100", "100, byRow: {floods: 2}"));
        Program.Result refused = kit(batch);

        assertThat(refused.output()).contains("light.floods fails", "byRow in lab.yaml expects 2");
        assertThat(refused.status()).isEqualTo(2);
        assertThat(CodeSources.contents(work, name -> true))
                .hasSameSizeAs(before)
                .containsAllEntriesOf(before);
    }

    @Test
    void aPackageIsCheckedInTheSandboxWithItsHiddenSeed(@TempDir Path out, @TempDir Path home) throws IOException {
        writeLab(25);
        String secret = "the-secret-of-this-term";
        Path file = Files.writeString(Files.createTempFile(home, "seed", ".txt"), secret);

        Program.Result refused = kit("package", "shell", "--lab=lamp", "--hidden-seed=" + file, "--out=" + out);

        assertThat(refused.output())
                .contains("with this course and the hidden seed", "light.floods fails", "out of memory")
                .doesNotContain(secret, Long.toString(Seed.hidden(secret).value()));
        assertThat(refused.status()).isEqualTo(2);
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void aWrongCheckOfABuiltInLabStopsTheBatch(@TempDir Path work) throws IOException {
        OutputFolder.writeFile(course.resolve("course.yaml"), "");
        OutputFolder.writeFile(course.resolve("checks/versions/Sums.java"), """
                package gossipkit.tests.versions.hidden;
                import gossipkit.tests.Check;
                import gossipkit.tests.Checks;
                import gossipkit.tests.Demands;
                @Checks("merge") class Sums {
                    @net.jqwik.api.Example @Check(rules = "V1")
                    void addsUp() { Demands.demandEqual("V1", "the sum", 5, 2 + 2); }
                }
                """);
        OutputFolder.writeFile(work.resolve("in/ada/VersionedRegister.java"), "class VersionedRegister {}");

        Program.Result refused = kit("batch", work.resolve("in").toString(), "--unsafe", "--seed=7");

        assertThat(refused.output()).contains("seed 7", "merge.adds-up fails", "checks/versions");
        assertThat(refused.status()).isEqualTo(2);
        assertThat(work.resolve("in-grades")).doesNotExist();
    }

    @Test
    void costsNoLearnerPointsAndVerifyNamesTheTest(@TempDir Path out) throws IOException {
        Path lab = writeLab(25);

        Program.Result grade = kit("grade", lab.resolve("starter").toString(), "--unsafe", "--out", out.toString());
        Program.Result verify = kit("verify", "--quick", "--lab", "lamp");

        assertThat(grade.output()).contains("own solution fails").doesNotContain("out of memory");
        assertThat(grade.status()).isEqualTo(4);
        assertThat(verify.output()).contains("project/LampTest.java:2: the test ran out of memory");
        assertThat(verify.status()).isEqualTo(1);
    }
}
