package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.remote.testrunner.CallLimits;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test's limits follow from its timeout. Each sample's name ends in the expected milliseconds, as in {@code own60000}. */
class TimeoutsTest {

    private static final String CARD = """
            id: clock
            title: Clock
            passMark: 50
            exercise:
              class: Clock
              imported:
                files: {learner: [Clock.java], tests: [Tests.java]}
              items:
                all: {class: [Five, Tests, Tests$WithUnit, Tests$WithInt], category: Core, points: 100}
            """;
    private static final String TESTS = """
            import static org.junit.jupiter.api.Assertions.assertTimeout;
            import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
            import java.lang.annotation.Retention;
            import java.lang.annotation.RetentionPolicy;
            import java.time.Duration;
            import java.util.concurrent.TimeUnit;
            import org.junit.Rule;
            import org.junit.jupiter.api.Nested;
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.Timeout;
            @Retention(RetentionPolicy.RUNTIME)
            @interface StrictTimeout { int value(); TimeUnit unit() default TimeUnit.SECONDS; }
            @Retention(RetentionPolicy.RUNTIME) @interface VagueTimeout { int value(); }
            @Timeout(30) abstract class Base {}
            class Five extends Base {
                static final Duration LIMIT = Duration.ofMillis(700);
                boolean slow;
                @Test void inherited30000() {}
                @Test @Timeout(value = 1, unit = TimeUnit.MINUTES) void own60000() {}
                @Test @Timeout(value = 1, unit = TimeUnit.MILLISECONDS) void tiny10() {}
                @Test @Timeout(Long.MAX_VALUE) void huge600000() {}
                @Test @StrictTimeout(4) void similar4000() {}
                @Test @VagueTimeout(1) void vague2000() {}
                @Test void asserted1000() { assertTimeout(Duration.ofSeconds(1), () -> toString(), "slow"); }
                @Test void field700() { assertTimeoutPreemptively(LIMIT, () -> {}); }
                @Test void longest1000() { field700(); asserted1000(); }
                @Test void computed2000() { assertTimeout(Duration.ofMillis(20).multipliedBy(50), () -> {}); }
                @Test void chosen2000() { assertTimeout(Duration.ofMillis(slow ? 900 : 20), () -> {}); }
                @Nested class Inner { @Test void enclosed30000() {} }
                @Nested @Timeout(5) class Quick { @Test void nearest5000() {} }
            }
            public class Tests {
                @Rule public org.junit.rules.Timeout limit = org.junit.rules.Timeout.seconds(8);
                @org.junit.Test public void rule8000() {}
                @org.junit.Test(timeout = 300) public void attribute300() {}
                public static class WithUnit {
                    @Rule public org.junit.rules.Timeout limit = new org.junit.rules.Timeout(9, TimeUnit.SECONDS);
                    @org.junit.Test public void unit9000() {}
                }
                public static class WithInt {
                    @Rule public org.junit.rules.Timeout limit = new org.junit.rules.Timeout(500);
                    @org.junit.Test public void plain500() {}
                }
            }
            """;

    @Test
    void eachFormGivesItsStepsAndCpuTime(@TempDir Path folder) {
        OutputFolder.writeFile(folder.resolve("lab.yaml"), CARD);
        OutputFolder.writeFile(folder.resolve("project/Clock.java"), "class Clock {}");
        OutputFolder.writeFile(folder.resolve("project/Tests.java"), TESTS);
        Lab lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);

        assertThat(CheckCatalogue.of(lab).checks()).hasSize(17).allSatisfy(check -> {
            long millis = Long.parseLong(check.method().getName().replaceAll("\\D", ""));
            CallLimits limits = CheckLimits.of(check, true);
            assertThat(limits.steps()).as(check.id()).isEqualTo(millis * 1_000_000);
            assertThat(limits.computing(Duration.ZERO)).hasMillis(Math.max(20_000, 8 * millis));
        });
    }
}
