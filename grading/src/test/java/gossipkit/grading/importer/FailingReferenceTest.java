package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab whose hidden test needs more memory than the sandbox has. */
@Tag("exhaustive")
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
    @Tag("weekly")
    void verifyAcceptsTheLabOnceTheTestFits() throws IOException {
        writeLab(1);

        Program.Result verify = kit("verify", "--seeds", "1", "--lab", "lamp");

        assertThat(verify.status()).as(verify.output()).isZero();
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
