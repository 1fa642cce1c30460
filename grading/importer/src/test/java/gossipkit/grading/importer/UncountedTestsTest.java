package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class UncountedTestsTest {

    @Test
    void theImportStopsAtEachTestThatJunitRunsAndTheKitCannotCount(@TempDir Path folder) throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/Lamp.java", "class Lamp { int watts(int level) { return Math.abs(level); } }")
                .with("in/LampTest.java", """
                        import org.junit.jupiter.api.*;
                        class LampTest {
                            @Test void shines() { assert new Lamp().watts(1) == 1; }
                            @Test void never() { Assumptions.assumeTrue(new Lamp().watts(1) > 1, "off"); }
                            @org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable(named = "PATH", matches = ".*")
                            @Test void variable() { new Lamp().watts(1); }
                            @RepeatedTest(2) void partly(RepetitionInfo info) {
                                Assumptions.assumeTrue(new Lamp().watts(info.getCurrentRepetition()) > 1, "too dark");
                            }
                        }""")
                .with("in/NamedTest.java", """
                        public class NamedTest extends junit.framework.TestCase {
                            public NamedTest(String name) { super(name); }
                            public static junit.framework.Test suite() {
                                junit.framework.TestSuite all = new junit.framework.TestSuite();
                                all.addTest(new NamedTest("dims"));
                                return all;
                            }
                            public void dims() { assertEquals(0, new Lamp().watts(0)); }
                        }""")
                .with("in/BaseTest.java", """
                        @org.junit.runner.RunWith(org.junit.runners.JUnit4.class)
                        public class BaseTest { abstract static class Unused { @org.junit.Test public void none() {} } }
                        """);

        assertThatThrownBy(() -> exercise.importWith(SampleExercise.DEFAULTS))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("\n  NamedTest#dims: the kit does not recognise it")
                .hasMessageContaining(
                        "\n  lamp.partly: JUnit runs some of its cases and skips others (Assumption failed: too dark)")
                .hasMessageContaining("\n  lamp.variable: tests cannot read environment variables")
                .hasMessageNotContainingAny("never", "shines", "BaseTest");
        assertThat(folder.resolve("course")).doesNotExist();
        assertThat(exercise.importWith(
                        exercise.options("--exclude NamedTest --exclude lamp.partly --exclude lamp.variable")))
                .containsPattern("lamp.shines +100.0")
                .contains("lamp.never: JUnit skips it: Assumption failed");
    }
}
