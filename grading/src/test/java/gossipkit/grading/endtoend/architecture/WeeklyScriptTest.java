package gossipkit.grading.endtoend.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/weekly} on a tiny project with two labs. Only Maven is a stub. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class WeeklyScriptTest {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path folder;

    @BeforeEach
    void writeProject() throws Exception {
        Programs.require("git");
        write(".ci/weekly", Files.readString(Checkout.path(".ci/weekly")));
        write("pom.xml", Files.readString(Checkout.path("pom.xml")));
        write(".gitignore", "target/");
        write("tests/src/main/resources/gossipkit/tests/red/lab.yaml", "");
        write("tests/src/main/resources/gossipkit/tests/blue/lab.yaml", "");
        OutputFolder.writeFile(folder.resolve("built/test.classpath"), CLASS_PATH);
        OutputFolder.writeFile(folder.resolve("mvn"), "#!/bin/sh\ncp -R '" + folder + "/built' tests/target\n");
        finish(
                0,
                start(
                        "chmod +x ../mvn && git init -q && git add . && git -c user.name=a -c user.email=a@b commit -qm a"));
    }

    @Test
    void aJobRunsAgainOnlyIfItsInputsHaveChanged() throws Exception {
        compile("LabTest", """
                static java.util.stream.Stream<String> labs() { return java.util.stream.Stream.of("red", "blue"); }
                @Test @Tag("by-lab") void ofOneLab() { assert System.getProperty("lab") != null; }
                @Test void ofNoLab() { assert System.getProperty("lab") == null; }
                """);
        write("tests/src/main/java/gossipkit/tests/red/Checks.java", "import gossipkit.blue.Api;");
        assertThat(weekly(0, "")).endsWith("3 passed, 0 failed, 0 still to run\n");
        assertThat(weekly(0, "")).doesNotContain("passed in").contains("3 passed");

        write("mutants/failures/blue.txt", "edited");
        write("tests/src/main/java/gossipkit/tests/blue/Checks.java", "package gossipkit.tests.blue;");
        assertThat(weekly(0, ""))
                .contains("LabTest passed in", "blue passed in")
                .doesNotContain("red passed in");

        write("exercise/src/main/java/gossipkit/blue/Api.java", "edited");
        assertThat(weekly(0, "red")).contains("red passed in", "1 passed");
        assertThat(weekly(0, "--fresh LabTest.red")).contains("red passed in", "1 passed");
    }

    @Test
    void anEditOfAModuleAboveRepeatsNoJobAndTheSharesCoverAllJobs() throws Exception {
        compile("FirstTest", "@Test void a() {}");
        compile("SecondTest", "@Test void a() {}");
        write("grading/above/src/main/java/Batch.java", "");

        assertThat(weekly(0, "1/2"))
                .contains("FirstTest passed in", " s  FirstTest")
                .doesNotContain("SecondTest");
        assertThat(weekly(0, "2/2")).contains("SecondTest passed in").doesNotContain("FirstTest");
        write("grading/above/src/main/java/Batch.java", "edited");
        assertThat(weekly(0, "")).doesNotContain("passed in").contains("2 passed");
    }

    @Test
    void anEditOfTheManualRepeatsOnlyItsReadersAndNoOtherJobCanReadIt() throws Exception {
        String reads = "@Test void a() { assert new java.io.File(\"../%s\").exists(); }";
        compile("PageCommandsTest", reads.formatted("README.md"));
        compile("PageIT", reads.formatted("grading/docs/PAGE.md"));
        compile("PomTest", reads.formatted("pom.xml"));
        compile("UnlistedReadmeTest", reads.formatted("README.md"));
        compile("UnlistedPageTest", reads.formatted("grading/docs/PAGE.md"));
        write("README.md", "");
        write("grading/docs/PAGE.md", "");
        assertThat(weekly(1, "")).contains("UnlistedReadmeTest FAILED", "UnlistedPageTest FAILED", "3 passed");

        write("README.md", "edited");
        write("grading/docs/PAGE.md", "edited");

        assertThat(weekly(1, ""))
                .contains("PageCommandsTest passed in", "PageIT passed in", "3 passed")
                .doesNotContain("PomTest passed in");
    }

    @Test
    void aJobThatDoesNotPassStopsNoOtherAndIsNotNoted() throws Exception {
        compile("BrokenTest", "@Test void a() { assert false : \"the cause\"; }");
        compile("DisabledTest", "@Test @Disabled void a() {}");
        compile("ExitTest", "@Test void a() { System.exit(0); }");
        compile(
                "ProgramTest",
                "@Test void a() {} @Test void b() { Assumptions.abort(\"" + Programs.SKIP_REASON + "serf\"); }");
        compile("SoundIT", """
                @Test void a() { assert System.getenv("LC_ALL").equals("C.UTF-8"); }
                @Test @Disabled void b() {}
                @Test void c() { Assumptions.abort("not for this lab"); }
                """);

        assertThat(weekly(1, "")).contains("SoundIT passed in").endsWith("1 passed, 4 failed, 0 still to run\n");

        String log = weekly(1, "BrokenTest").replaceAll("(?s).*FAILED: see ([^\n]*).*", "$1");
        assertThat(Path.of(log)).content().contains("the cause");
        assertThat(weekly(2, "Broken")).contains("no job matches \"Broken\"");
    }

    @Test
    void anInterruptedRunEndsWithTheTable() throws Exception {
        compile("QuickTest", "@Test void a() {}");
        compile("StuckTest", "@Test void a() throws Exception { Thread.currentThread().join(); }");
        Process run = start("exec bash .ci/weekly");

        assertThat(run.inputReader().lines().anyMatch(line -> line.contains("QuickTest")))
                .isTrue();
        run.toHandle().destroy();

        assertThat(run.inputReader().lines().collect(Collectors.joining("\n")))
                .endsWith("still to run  StuckTest\n1 passed, 0 failed, 1 still to run");
        assertThat(run.waitFor()).isOne();
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve("my project").resolve(file), text);
    }

    private void compile(String name, String body) {
        Path source = folder.resolve("built/test-classes/" + name + ".java");
        OutputFolder.writeFile(
                source, "import org.junit.jupiter.api.*; @Tag(\"weekly\") class " + name + " {" + body + "}");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", CLASS_PATH, source.toString()))
                .isZero();
    }

    private String weekly(int exitCode, String arguments) throws Exception {
        return finish(exitCode, start("bash .ci/weekly " + arguments));
    }

    private Process start(String command) throws IOException {
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", command);
        bash.environment()
                .putAll(Map.of(
                        "PATH", folder + ":" + System.getenv("PATH"),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "XDG_CACHE_HOME", folder.resolve("cache").toString()));
        return bash.directory(folder.resolve("my project").toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static String finish(int exitCode, Process process) throws Exception {
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isEqualTo(exitCode);
        return printed;
    }
}
