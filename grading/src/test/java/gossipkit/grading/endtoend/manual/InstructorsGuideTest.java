package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example on the page about writing a check works. */
class InstructorsGuideTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ValueChecks", "ChainChecks"})
    void theCheckCountsAndTheReferencePassesIt(String name) throws Exception {
        try (URLClassLoader compiled = compiled("gossipkit/tests/swim/" + name, sourceOf(name));
                LoadedSubject solution = new Subjects().load("solution");
                LoadedSubject starter = new Subjects().load("exercise")) {
            CheckCatalogue checks = Swim.checks(List.of(compiled.loadClass("gossipkit.tests.swim." + name)));
            Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());

            GradeReport right = grader.grade(solution, 1, Optional.empty());
            GradeReport empty = grader.grade(starter, 1, Optional.empty());

            assertThat(checks.checks()).hasSize(1);
            assertThat(right.failures()).isEmpty();
            assertThat(empty.failures()).hasSize(1);
        }
    }

    private URLClassLoader compiled(String name, String source) throws IOException {
        Path file = folder.resolve(name + ".java");
        Files.createDirectories(file.getParent());
        Files.writeString(file, source);
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-parameters", "-d", folder.toString(), file.toString());
        assertThat(status).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private static String sourceOf(String name) throws IOException {
        String guide = Files.readString(Path.of("docs/WRITE-A-CHECK.md")) + Files.readString(Path.of("docs/CHECKS.md"));
        return Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(guide)
                .results()
                .map(found -> found.group(1))
                .filter(source -> source.contains("class " + name))
                .findFirst()
                .orElseThrow();
    }
}
