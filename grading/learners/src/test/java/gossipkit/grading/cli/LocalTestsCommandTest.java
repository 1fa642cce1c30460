package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.compiler.LabClassStub;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LocalTestsCommandTest {

    private static final Lab LAB = Labs.of("sets");

    private final StringWriter said = new StringWriter();

    @TempDir
    private Path root;

    @Test
    @Tag("ci")
    void namesWhatFailsAndWhatWouldNotBeGradedWithoutMutantsOrAReference() {
        KitFolder kit = new KitFolder(root);
        LabClassStub.subject(LAB).files().forEach(new OutputFolder(kit.exercise(LAB))::write);
        new OutputFolder(kit.ownTests(LAB)).write("MyTest.java", """
                package gossipkit.exercise.sets;
                import org.junit.jupiter.api.Test;
                class MyTest {
                    @Test void makes() { new ReplicatedSet("a"); }
                    @Test void adds() { new ReplicatedSet("a").add("milk"); }
                    @Test void reads() { new java.io.File("data.txt").exists(); }
                }
                """);

        assertThat(gradeTests()).isOne();
        assertThat(said.toString())
                .contains("FAILED on your class, at MyTest.java:5", "MyTest.java:6, test MyTest.reads")
                .contains("tests that pass: 1; that do not pass: 1; that would not be graded: 1");
    }

    @Test
    void withoutTestsItSaysWhereTheyGo() {
        assertThat(gradeTests()).isEqualTo(3);
        assertThat(said.toString()).contains("exercise/src/test/java/gossipkit/exercise/sets");
    }

    private int gradeTests() {
        Subjects subjects = new Subjects(new KitFolder(root));
        Equipment equipment = new Equipment(
                subjects, subjects, IsolatedSubjects::start, CheckCatalogue::of, SuiteSettings.explaining(), List::of);
        return new CommandLine(new LocalTestsCommand().using(equipment))
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true))
                .execute(LAB.id());
    }
}
