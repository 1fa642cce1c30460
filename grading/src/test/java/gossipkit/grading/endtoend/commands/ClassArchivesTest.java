package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code grading/kit} starts faster with archives of classes, and nothing else depends on them. */
@Tag("weekly")
@DisabledOnOs(OS.WINDOWS)
class ClassArchivesTest {

    @TempDir
    private Path folder;

    @Test
    void anArchiveIsUsedOnlyWhileItFitsAndNeverChangesAGrade() throws Exception {
        KitRun.of("handout", folder.resolve("kit"), "--lab", "versions").ending(0);
        String without = grade();
        assertThat(without).startsWith("status 1").contains("not passed: 0.0 of 100");
        assertThat(wasArchiveUsed()).isFalse();
        assertThat(kit(Map.of(), "archive")).isEqualTo("status 0\n");
        assertThat(grade()).isEqualTo(without);
        assertThat(wasArchiveUsed()).isTrue();

        byte[] whole = Files.readAllBytes(file("kit\\.(jsa|aot)"));
        assertLeftOutWith("kit\\.(jsa|aot)", Arrays.copyOf(whole, whole.length / 2), without);
        assertLeftOutWith("host\\.jsa", whole, without);
        assertLeftOutWith("msgpack.*\\.jar", Files.readAllBytes(file("apiguardian.*\\.jar")), without);
    }

    private void assertLeftOutWith(String name, byte[] content, String expected) throws Exception {
        Path file = file(name);
        Path aside = Files.move(file, folder.resolve("aside"));
        Files.setLastModifiedTime(Files.write(file, content), Files.getLastModifiedTime(aside));

        assertThat(grade()).as(name).isEqualTo(expected);
        assertThat(wasArchiveUsed()).as(name).isFalse();

        Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private Path file(String name) throws IOException {
        return CodeSources.filesIn(folder).values().stream()
                .filter(file -> file.getFileName().toString().matches(name))
                .findFirst()
                .orElseThrow();
    }

    private boolean wasArchiveUsed() throws Exception {
        return kit(Map.of("_JAVA_OPTIONS", "-verbose:class"), "labs").contains("cli.GradeCommand source: shared");
    }

    private String grade() throws Exception {
        return kit(Map.of(), "grade", "--isolation=process");
    }

    private String kit(Map<String, String> environment, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", "grading/kit")
                .directory(folder.resolve("kit").toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process kit = builder.start();
        String said = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return "status " + kit.waitFor() + "\n" + said;
    }
}
