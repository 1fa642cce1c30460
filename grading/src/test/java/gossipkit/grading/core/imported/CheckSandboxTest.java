package gossipkit.grading.core.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference of an imported lab in the sandbox. */
@Tag("ci")
class CheckSandboxTest {
    private static final String CARD = """
            id: lamp
            title: Lamp
            passMark: 50
            exercise:
              class: Lamp
              imported:
                files: {learner: [Lamp.java], tests: [LampTest.java]}
              items:
                light: {class: LampTest, category: Core, points: 100}
            """;

    @TempDir
    Path folder;

    private CheckCatalogue checks;
    private CompiledSubject reference;

    private void build(String test) throws Ungradable {
        build(CARD, test);
    }

    private void build(String card, String test) throws Ungradable {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), card);
        OutputFolder.writeFile(
                folder.resolve("project/Lamp.java"),
                "final class Lamp { int watts() { return 9; } static int volts() { return 12; } }");
        OutputFolder.writeFile(
                folder.resolve("project/LampTest.java"),
                "class LampTest { @org.junit.jupiter.api.Test void shines() { " + test + " } }");
        ProjectSources sources = new ProjectFolder(folder).sources();
        checks = CheckCatalogue.of(ProjectBuild.lab(sources, JavaRelease.DEFAULT));
        reference = new Subjects().compile(new SubjectSources("solution", checks.lab(), sources.reference()));
    }

    private CheckSandbox sandbox() {
        return new CheckSandbox(checks.lab(), folder.resolve("cache"));
    }

    @Test
    void theArchiveIsWrittenOnceAndADamagedCacheCostsNoCheck() throws Ungradable, IOException {
        build("assert new Lamp().watts() == 9;");
        try (CheckSandbox first = sandbox()) {
            first.speedUp(() -> reference, checks);
        }
        for (Path file : CourseFolder.files(folder.resolve("cache"))) {
            byte[] bytes = Files.readAllBytes(file);
            Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 7);
            Files.delete(file);
            Files.write(file, bytes);
        }

        try (CheckSandbox second = sandbox()) {
            second.speedUp(() -> fail("a second training"), checks);
            assertThat(second.failures(reference, checks)).isEmpty();
        }
    }

    @Test
    void aReferenceWithTheWrongNumberOfRowsDoesNotPass() throws Ungradable {
        build(CARD.replace("points: 100", "points: 100, byRow: {shines: 2}"), "assert new Lamp().watts() == 9;");

        try (CheckSandbox sandbox = sandbox()) {
            assertThat(sandbox.failures(reference, checks)).hasSize(1);
        }
    }

    @Test
    void mockitoMocksFinalAndStaticCode() throws Ungradable, IOException, ClassNotFoundException {
        for (String type : List.of("org.mockito.Mock", "net.bytebuddy.agent.Installer", "org.objenesis.Objenesis")) {
            Files.copy(
                    CodeSources.of(Class.forName(type)),
                    Files.createDirectories(folder.resolve("lib")).resolve(type + ".jar"));
        }
        build("""
                assert org.mockito.Mockito.mock(Lamp.class).watts() == 0;
                try (var all = org.mockito.Mockito.mockStatic(Lamp.class)) { assert Lamp.volts() == 0; }
                """);

        try (CheckSandbox sandbox = sandbox()) {
            assertThat(sandbox.failures(reference, checks)).isEmpty();
        }
    }
}
