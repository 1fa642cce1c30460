package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts make of the environment before they start Java. */
@DisabledOnOs(OS.WINDOWS)
class ScriptEnvironmentTest {

    private static final String SECRET = "$(tinker) 'tailor' \\ soldier";

    /** In place of Java: says what others could see of it, and then what is in the file that it is to read. */
    private static final String SPY = """
            #!/usr/bin/env bash
            env
            for argument in "$@"; do
              echo "argument $argument"
            done
            for argument in "$@"; do
              case "$argument" in
                -Dgossipkit.hiddenSeed=*) echo "read $(cat "${argument#*=}")" ;;
              esac
            done
            """;

    @TempDir
    private Path folder;

    private Path java;

    @BeforeEach
    void makeAJava() throws IOException {
        java = folder.resolve("java");
        install(Files.writeString(folder.resolve("spy"), SPY), java.resolve("bin/java"));
    }

    @Test
    void theKitReadsTheHiddenSeedFromAPipe() throws Exception {
        assertOnlyThePipeTells(runKit(Map.of("GOSSIPKIT_HIDDEN_SEED", SECRET)));
    }

    /** In the locale C, which containers have, Java cannot read the name of Jörg's file. */
    @Test
    void theKitReadsNamesOfFilesAsUtf8WhereNoLocaleSaysHow() throws Exception {
        assertThat(runKit(Map.of()).lines()).contains("LC_ALL=C.UTF-8");
        assertThat(runKit(Map.of("LC_ALL", "C", "LANG", "de_DE.UTF-8")).lines()).contains("LC_ALL=C.UTF-8");
        assertThat(runKit(Map.of("LANG", "C.UTF-8")).lines())
                .contains("LANG=C.UTF-8")
                .noneMatch(line -> line.startsWith("LC_ALL"));
    }

    private Script runKit(Map<String, String> environment) throws Exception {
        Files.writeString(folder.resolve("pom.xml"), "");
        Path kit = folder.resolve("grading/kit");
        if (Files.notExists(kit)) {
            install(Path.of("kit"), kit);
            install(Path.of("checkout.sh"), kit.resolveSibling("checkout.sh"));
            install(Path.of("build-inputs.txt"), kit.resolveSibling("build-inputs.txt"));
        }
        Path target = Files.createDirectories(folder.resolve("grading/target"));
        Files.writeString(target.resolve("gossipkit-grading.jar"), "");
        Files.writeString(target.resolve("kit.stamp"), "");
        Map<String, String> all = new HashMap<>(environment);
        all.put("JAVA_HOME", java.toString());
        return Script.run(folder, List.of(kit.toString(), "grade"), all);
    }

    @Test
    void aPlatformsScriptDoesBoth() throws Exception {
        Path script = install(
                Path.of("instructor/src/main/resources/gossipkit/grading/instructor/publish/runtime/grade.sh"),
                folder.resolve("grade.sh"));

        Script said = Script.run(
                folder,
                List.of(script.toString(), "submission", "out"),
                Map.of("PATH", java.resolve("bin") + ":" + System.getenv("PATH"), "GOSSIPKIT_HIDDEN_SEED", SECRET));

        assertOnlyThePipeTells(said);
        assertThat(said.lines()).contains("LC_ALL=C.UTF-8");
    }

    private static void assertOnlyThePipeTells(Script said) {
        assertThat(said.status()).as(said.toString()).isZero();
        assertThat(said.lines())
                .contains("argument grade")
                .filteredOn(line -> line.contains("tinker") || line.contains("GOSSIPKIT_HIDDEN_SEED"))
                .containsExactly("read " + SECRET);
    }

    private static Path install(Path script, Path place) throws IOException {
        Files.createDirectories(place.getParent());
        Files.copy(script, place);
        assertThat(place.toFile().setExecutable(true)).isTrue();
        return place;
    }
}
