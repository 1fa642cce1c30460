package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.fixtures.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts end with status 1 only if the kit says "not passed". A shell script stands in for Java. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ScriptStatusTest {

    private static final String KIT = "grading/kit";
    private static final String GRADE = "grade.sh";
    private static final String ANSWERS_CHECKS = """
            case "$*" in
              *-version) echo 'openjdk version "25.0.1"' >&2; exit 0 ;;
              *--describe-module*) exit 0 ;;
            esac
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void makeAHandout() throws IOException {
        install(KIT, Files.readString(Path.of("kit")));
        install(
                GRADE,
                Files.readString(Path.of(
                        "instructor/src/main/resources/gossipkit/grading/instructor/publish/runtime/grade.sh")));
        install("grading/jars/kit.jar", "");
    }

    @ParameterizedTest
    @CsvSource({"0,0", "101,1", "102,2", "103,3", "104,4"})
    void theStatusOfTheKitIsPassedOn(int ofJava, int expected) throws Exception {
        java(ANSWERS_CHECKS + "exit " + ofJava);

        assertThat(run(KIT, "labs")).isEqualTo(new Script(expected, List.of()));
        assertThat(run(GRADE, "in")).isEqualTo(new Script(expected, List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "exit 2", "exit 3", "exit 134", "kill -KILL $$"})
    void aJvmThatDoesNotStartOrDiesIsAFault(String end) throws Exception {
        java(ANSWERS_CHECKS + end);

        for (Script script : List.of(run(KIT, "grade"), run(KIT, "node"), run(GRADE, "in"))) {
            assertThat(script.status()).as(script.toString()).isEqualTo(4);
            assertThat(script.lines()).last().asString().contains(": Java ", "had a result");
        }
    }

    @Test
    void aJavaThatOnlyFailsIsNamedWithWhatItSaid() throws Exception {
        java("echo 'No runtime is installed.' >&2; exit 1");

        Script script = run(KIT, "grade");

        assertThat(script.status()).isEqualTo(4);
        assertThat(script.lines())
                .containsExactly(
                        "No runtime is installed.",
                        "kit: " + folder.resolve("bin/java") + " does not start: " + SearchPath.INSTALL_JDK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_402", "21.0.2"})
    void anOldJavaIsRefusedWithAWayToGetANewOne(String version) throws Exception {
        java("echo 'openjdk version \"" + version + "\"' >&2; [[ $* = *-version && $* != *@* ]]");

        assertThat(run(KIT, "grade").lines()).singleElement().asString().endsWith(SearchPath.INSTALL_JDK);
        assertThat(run(GRADE, "in").lines()).last().asString().contains("https://adoptium.net");
    }

    /** Root may write anywhere, but not into a file as if it were a folder. */
    @Test
    void aHandoutThatCannotBeWrittenToWorks() throws Exception {
        java(ANSWERS_CHECKS + "echo graded");
        install("grading/target", "");

        assertThat(run(KIT, "grade")).isEqualTo(new Script(0, List.of("graded")));
    }

    @Test
    void aKitThatCannotBeBuiltForLackOfAPlaceSaysSoAtOnce() throws Exception {
        java(ANSWERS_CHECKS);
        install("bin/mvn", "#!/bin/sh\n");
        Files.delete(folder.resolve("grading/jars/kit.jar"));
        install("grading/checkout.sh", Files.readString(Path.of("checkout.sh")));
        install("grading/target", "");

        Script script = run(KIT, "grade");

        assertThat(script.status()).isEqualTo(4);
        assertThat(script.lines()).singleElement().asString().contains("must be built first, but cannot write to");
    }

    @Test
    void aHandoutWithoutItsJarsSaysSo() throws Exception {
        java(ANSWERS_CHECKS);
        Files.delete(folder.resolve("grading/jars/kit.jar"));

        Script script = run(KIT, "grade");

        assertThat(script.status()).isEqualTo(4);
        assertThat(script.lines()).singleElement().asString().contains("jars are missing", "unpack or clone it again");
    }

    @Test
    void anyOtherFailureOfTheScriptIsAFault() throws Exception {
        java(ANSWERS_CHECKS);
        install("bin/cksum", "#!/bin/sh\nexit 1\n");

        assertThat(run(KIT, "labs")).isEqualTo(new Script(4, List.of("kit: the script grading/kit failed: see above")));
    }

    @ParameterizedTest
    @ValueSource(strings = {KIT, GRADE})
    void javaGetsALocaleThatIsInstalledAndTheTemporaryFolder(String script) throws Exception {
        java(ANSWERS_CHECKS + "locale charmap; printf '%s\\n' \"$@\"");
        Path temporary = Files.createDirectory(folder.resolve("my temp"));

        Script said = run(script, "labs", Map.of("LANG", "xx_XX.UTF-8", "TMPDIR", temporary.toString()));

        assertThat(said.lines()).startsWith("UTF-8").contains("-Djava.io.tmpdir=" + temporary);
    }

    @ParameterizedTest
    @ValueSource(strings = {KIT, GRADE})
    void theWaitingScriptDoesNotShowTheHiddenSeed(String script) throws Exception {
        java(ANSWERS_CHECKS + "tr '\\0' '\\n' </proc/$PPID/environ");

        Script said = run(script, "labs", Map.of("GOSSIPKIT_HIDDEN_SEED", "a secret of some length"));

        assertThat(said.lines()).contains("HOME=" + folder).noneMatch(line -> line.contains("a secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"due 12:30", "at last!"})
    void jarsThatJavaCannotLoadFromTheirPathAreCopiedForTheRun(String name) throws Exception {
        java(ANSWERS_CHECKS + "ls \"${@: -3:1}\"");
        Files.move(
                folder.resolve("grading"),
                Files.createDirectory(folder.resolve(name)).resolve("grading"));
        Path temporary = Files.createDirectory(folder.resolve("tmp"));

        Script said = run(name + "/" + KIT, "labs", Map.of("TMPDIR", temporary.toString()));

        assertThat(said.status()).as(said.toString()).isZero();
        assertThat(said.lines())
                .singleElement()
                .asString()
                .startsWith(temporary + "/")
                .endsWith("/kit.jar");
        assertThat(temporary).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {KIT, GRADE})
    void theKitsTuningYieldsToThatOfTheUser(String script) throws Exception {
        java(ANSWERS_CHECKS + "printf '%s\\n' \"$@\"");

        assertThat(run(script, "labs").lines()).contains(argumentFile("common"), argumentFile("memory"));
        assertThat(run(script, "labs", Map.of("_JAVA_OPTIONS", "-Xmx64m")).lines())
                .contains(argumentFile("common"))
                .noneMatch(flag -> flag.matches("-Xm.*|.*GC|.*memory.args"));
    }

    @Test
    void onlyASimulationGetsTheSecondCompiler() throws Exception {
        java(ANSWERS_CHECKS + "printf '%s\\n' \"$@\"");

        assertThat(run(KIT, "simulate").lines()).containsSubsequence(argumentFile("common"), "-XX:TieredStopAtLevel=4");
        assertThat(run(KIT, "grade").lines()).noneMatch(flag -> flag.contains("TieredStopAtLevel"));
    }

    private String argumentFile(String name) throws IOException {
        return "@" + folder.toRealPath().resolve("grading/jvm/" + name + ".args");
    }

    @Test
    void aJavaThatFailsUnderTheUsersSettingsNamesThem() throws Exception {
        java("exit 1");
        install("limited", "#!/usr/bin/env bash\nulimit -v 500000; exec grading/kit labs\n");

        Script said = run("limited", "", Map.of("JDK_JAVA_OPTIONS", "-Xmx1m"));

        assertThat(said.status()).isEqualTo(4);
        assertThat(said.lines()).last().asString().contains("unset JDK_JAVA_OPTIONS", "raise ulimit -v");
    }

    /** As on a Mac, where one program starts any JDK. */
    @Test
    void eachJdkBehindTheSameProgramHasArchivesOfItsOwn() throws Exception {
        java("""
                case "$*" in
                  *-XshowSettings*) echo "    java.home = /jdks/$JDK" >&2; exit 0 ;;
                  *" archive "*) touch "${*: -1}/kit.aot"; exit 0 ;;
                esac
                """ + ANSWERS_CHECKS + "echo \"$*\"");
        Files.setLastModifiedTime(folder.resolve("grading/jars/kit.jar"), FileTime.fromMillis(0));
        shell("JDK=25 grading/kit archive");

        assertThat(run(KIT, "grade", Map.of("JDK", "25")).lines()).anyMatch(line -> line.contains("AOTCache"));
        assertThat(run(KIT, "labs", Map.of("JDK", "26")).lines()).noneMatch(line -> line.contains("AOTCache"));
    }

    @Test
    void aBuildIsAnnouncedOnStandardErrorWithoutATerminal() throws Exception {
        java(ANSWERS_CHECKS);
        install("bin/mvn", "#!/bin/sh\n");
        Files.delete(folder.resolve("grading/jars/kit.jar"));
        install("grading/checkout.sh", Files.readString(Path.of("checkout.sh")));

        Script said = shell("grading/kit grade >/dev/null");

        assertThat(said.lines()).singleElement().asString().startsWith("Building the kit");
    }

    /** The writer inherits descriptor 7, so {@code cat} ends only after it. */
    @Test
    void onlyATerminalOutsideOfCiStartsAWriterAndNoGradeWaitsForIt() throws Exception {
        Programs.require("script");
        String onTerminal = "script -qec 'grading/kit grade' /dev/null </dev/null";
        javaThatArchives(":");

        shell("{ grading/kit grade; grading/kit grade; CI=true " + onTerminal + "; } 7>&1 | cat");
        assertThat(folder.resolve("grading/target/archives")).doesNotExist();

        javaThatArchives("read -r -t 60 <&6 || exit 3");
        shell("mkfifo graded; { " + onTerminal + "; echo >&6; } 6<>graded 7>&1 | cat");
        assertThat(usesArchives()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo rebuilt >grading/jars/kit.jar", "kill -KILL $$", "rm -r grading/target", "exit 3"})
    void archivesOfADisturbedWriterAreDroppedAndWrittenAgain(String disturbance) throws Exception {
        javaThatArchives(disturbance);
        assertThat(shell("grading/kit archive").status()).isEqualTo(4);
        assertThat(usesArchives()).isFalse();

        javaThatArchives(":");
        assertThat(shell("grading/kit archive").status()).isZero();
        assertThat(usesArchives()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"now,4", "yesterday,0"})
    void aSecondWriterYieldsUnlessTheFirstBeganLongAgo(String began, String statusOfSecond) throws Exception {
        javaThatArchives("mkdir first || exit 0; touch -d " + began
                + " grading/target/archives/*.writing; grading/kit archive; echo $? >second");

        shell("grading/kit archive");

        assertThat(folder.resolve("second")).hasContent(statusOfSecond);
        assertThat(usesArchives()).isTrue();
    }

    @Test
    void theCommandTriesAgainAfterJavaCouldNotWriteArchives() throws Exception {
        javaThatArchives("exit 4");
        assertThat(shell("grading/kit archive").status()).isEqualTo(4);

        assertThat(shell("grading/kit archive").status()).isEqualTo(4);
    }

    @Test
    void theCommandNamesTheSettingThatRulesOutArchives() throws Exception {
        java(ANSWERS_CHECKS);

        Script said = shell("JDK_JAVA_OPTIONS=-Xmx1g grading/kit archive");

        assertThat(said.status()).isZero();
        assertThat(said.lines()).singleElement().asString().contains("no class archives", "JDK_JAVA_OPTIONS");
    }

    private void javaThatArchives(String afterwards) throws IOException {
        java(ANSWERS_CHECKS + "echo \"$*\"; [[ $* = *' archive '* ]] || exit 0; touch \"${*: -1}/kit.aot\"; "
                + afterwards);
    }

    private boolean usesArchives() throws Exception {
        return run(KIT, "labs").lines().stream().anyMatch(line -> line.contains("AOTCache"));
    }

    private Script shell(String commands) throws Exception {
        install("commands", "#!/usr/bin/env bash\n" + commands + "\n");
        return run("commands", "");
    }

    @Test
    void javaGetsTheInputAndTheSignalsOfTheScript() throws Exception {
        java(ANSWERS_CHECKS + "trap 'echo stopping; exit 143' TERM; read -r line; echo \"$line\";"
                // A signal that comes just before a read begins is handled only when that read ends.
                + " while read -r -t 1 never; [ $? -gt 128 ]; do :; done");
        ProcessBuilder builder = new ProcessBuilder(folder.resolve(KIT).toString(), "labs");
        builder.environment().put("JAVA_HOME", folder.toString());
        Process kit = builder.start();
        try (BufferedReader said = kit.inputReader()) {
            kit.outputWriter().append("typed\n").flush();
            assertThat(said.readLine()).isEqualTo("typed");

            kit.toHandle().destroy();

            assertThat(said.readLine()).isEqualTo("stopping");
            assertThat(kit.waitFor()).isEqualTo(143);
        } finally {
            kit.destroyForcibly();
        }
    }

    private void java(String body) throws IOException {
        install("bin/java", "#!/usr/bin/env bash\n" + body + "\n");
    }

    private Script run(String script, String argument) throws Exception {
        return run(script, argument, Map.of());
    }

    private Script run(String script, String argument, Map<String, String> more) throws Exception {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        return Script.run(folder, List.of(folder.resolve(script).toString(), argument, "out"), environment);
    }

    private void install(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
