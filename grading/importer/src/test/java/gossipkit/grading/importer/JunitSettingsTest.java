package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class JunitSettingsTest {

    private static final String FILE = "src/test/resources/junit-platform.properties";
    private static final String TILL = "class Till { private int sum; int add(int cents) { return sum += cents; } }";
    private static final String SETTINGS = """
            junit.jupiter.testinstance.lifecycle.default = per_class
            junit.jupiter.testmethod.order.default = org.junit.jupiter.api.MethodOrderer$OrderAnnotation
            junit.jupiter.execution.parallel.enabled = true
            junit.jupiter.execution.timeout.mode = enabled
            junit.jupiter.execution.timeout.default = 1 ns
            """;

    @TempDir
    private Path folder;

    @Test
    void lifecycleAndOrderApplyButNoThreadsOrTimeouts() throws Exception {
        SampleExercise exercise = withTests("""
                @BeforeAll void open() { till.add(10); }
                @Test @Order(2) void a() { assertEquals(13, till.add(2)); }
                @Test @Order(1) void b() { assertEquals(11, till.add(1)); }
                @AfterEach void alone() { assertFalse(java.util.concurrent.ForkJoinTask.inForkJoinPool()); }
                """);
        exercise.importWith(exercise.options("--given " + FILE));
        exercise.load();

        assertThat(exercise.grade(TILL, Optional.empty()).isPerfect()).isTrue();
        assertThat(exercise.grade(TILL.replace("cents;", "cents == 2 ? 0 : cents;"), Optional.empty())
                        .failures())
                .hasSize(1);
    }

    @Test
    void aFileThatIsListedWithTheTestsAsByEarlierImportsChangesNoMark() throws Exception {
        SampleExercise exercise = withTests("""
                @Test void a() { assertTrue(till.add(1) > 0); }
                @Test void b() { assertTrue(till.add(1) > 0); }
                """);
        exercise.loadDraft("--visible " + FILE);

        assertThat(exercise.grade(TILL.replace("+=", "^="), Optional.empty()).isPerfect())
                .isTrue();
    }

    private SampleExercise withTests(String tests) throws Exception {
        return new SampleExercise(folder)
                .with("in/" + FILE, SETTINGS)
                .with("in/src/main/java/Till.java", "package shop; " + TILL)
                .with("in/src/test/java/TillTest.java", """
                        package shop; import org.junit.jupiter.api.*; import static org.junit.jupiter.api.Assertions.*;
                        class TillTest { Till till = new Till(); %s }
                        """.formatted(tests));
    }
}
