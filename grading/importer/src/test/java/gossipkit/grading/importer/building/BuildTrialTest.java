package gossipkit.grading.importer.building;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.SearchPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Shell scripts stand in for Maven and Gradle. */
@DisabledOnOs(OS.WINDOWS)
class BuildTrialTest {

    private static final String OLD_MOCKITO =
            "<error>MockitoException: cannot mock\nCaused by: Refusal: Java 25 (69) is"
                    + " not supported by the current version of Byte Buddy\n\tat a.B.c(B.java:1)</error>";

    @TempDir
    private Path programs;

    private final SortedMap<String, byte[]> files = new TreeMap<>();

    private void install(String program, String script) throws IOException {
        Path file = Files.writeString(programs.resolve(program), "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static String reporting(String type, String outcome) {
        return "mkdir -p target/surefire-reports; echo '<testsuite><testcase name=\"top\">" + outcome
                + "</testcase></testsuite>' > target/surefire-reports/TEST-" + type + ".xml; exit "
                + (outcome.isEmpty() ? 0 : 1);
    }

    private void addGradleWrapper(String version, String script) {
        files.put("gradlew", ("#!/bin/sh\n" + script).getBytes(StandardCharsets.UTF_8));
        files.put("gradle/wrapper/gradle-wrapper.jar", new byte[0]);
        files.put(
                "gradle/wrapper/gradle-wrapper.properties",
                ("distributionUrl=gradle-" + version + "-bin.zip").getBytes(StandardCharsets.UTF_8));
    }

    private BuildTrial.Verdict run(BuildTool tool) throws IOException {
        files.put(tool == BuildTool.MAVEN ? "pom.xml" : "build.gradle", new byte[0]);
        return new BuildTrial(tool, files, new SearchPath(programs.toString())).run(Set.of("PileTest"), List.of());
    }

    private void assertOnlyWarns(BuildTool tool, String... words) throws IOException {
        BuildTrial.Verdict verdict = run(tool);

        assertThat(verdict.passed()).isEmpty();
        assertThat(String.join("\n", verdict.warnings())).contains(words);
    }

    @Test
    void theWrapperComesBeforeAnInstalledTool() throws IOException {
        install("gradle", "exit 1");
        addGradleWrapper("9.3", reporting("PileTest", ""));

        assertThat(run(BuildTool.GRADLE).passed()).contains("./gradlew test passes (1 test)");
    }

    @Test
    void aFailedTestStopsTheImportWithItsInnermostCause() throws IOException {
        install("mvn", reporting("PileTest", "<failure>expected 1\n\tat a.B.c(B.java:1)</failure>"));

        assertThatThrownBy(() -> run(BuildTool.MAVEN))
                .hasMessageContainingAll("mvn test fails", "PileTest.top: expected 1\n", "--exclude pom.xml");
    }

    @Test
    void anUnfinishedTestOfTheStarterOnlyWarns() throws IOException {
        install("mvn", reporting("OwnTest", "<failure>write me</failure>"));

        assertOnlyWarns(BuildTool.MAVEN, "OwnTest.top: write me");
    }

    @Test
    void anOldMockitoStopsTheImportInAnyTest() throws IOException {
        install("mvn", reporting("OwnTest", OLD_MOCKITO));

        assertThatThrownBy(() -> run(BuildTool.MAVEN))
                .hasMessageContainingAll(
                        "Java 25 (69) is not supported", "Your Mockito, or its Byte Buddy, is too old");
    }

    @Test
    void aBrokenBuildStopsTheImportInItsOwnWords() throws IOException {
        install("gradle", "printf 'noise\\n* What went wrong:\\nNo plugin road\\n* Try:\\nhelp'; exit 1");

        assertThatThrownBy(() -> run(BuildTool.GRADLE))
                .hasMessageContaining("No plugin road")
                .hasMessageNotContainingAny("noise", "help");
    }

    @Test
    void aBuildThatRunsNoTestHasNotPassed() throws IOException {
        install("mvn", "exit 0");

        assertOnlyWarns(BuildTool.MAVEN, "runs none of the tests");
    }

    @Test
    void aMissingToolBlamesNobody() throws IOException {
        assertOnlyWarns(BuildTool.GRADLE, "gradle test was not tried", "Gradle is not installed");
    }

    @Test
    void aFailedDownloadBlamesNobody() throws IOException {
        install("mvn", "echo '[ERROR] Could not transfer artifact a:b'; exit 1");

        assertOnlyWarns(BuildTool.MAVEN, "Maven could not download", "artifact a:b");
    }

    @Test
    void anotherVersionThanTheWrappersCannotStopTheImport() throws IOException {
        install("gradle", "echo 'No method main'; exit 1");
        addGradleWrapper("8.14", "echo 'no network'; exit 1");

        assertOnlyWarns(BuildTool.GRADLE, "no network", "No method main", "asks for Gradle 8.14");
    }
}
