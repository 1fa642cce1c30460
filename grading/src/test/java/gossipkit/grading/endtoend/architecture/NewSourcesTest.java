package gossipkit.grading.endtoend.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which files the linter looks at. */
class NewSourcesTest {

    @TempDir
    private Path root;

    @Test
    void oldFilesAreExemptAlsoAfterAMoveButANewFileWithAnOldNameIsNot() throws Exception {
        OutputFolder.writeFile(
                root.resolve(".ci/lint/exempt.txt"),
                "module/src/main/java/a/Stays.java\nother/src/main/java/a/Moves.java\n");
        Path stays = withRawType("main", "a", "Stays");
        Path moved = withRawType("main", "b", "Moves");
        Path namesake = withRawType("main", "b", "Stays");
        Path test = withRawType("test", "a", "NewTest");

        Process lint = lint();
        String warnings = new String(lint.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(lint.waitFor()).isOne();
        assertThat(warnings)
                .containsOnlyOnce("[rawtypes]")
                .contains(Path.of("b", "Stays.java").toString());
        Pattern skipped = skippedByCheckstyle();
        assertThat(List.of(stays, moved, namesake, test))
                .filteredOn(file -> !skipped.matcher(file.toString()).find())
                .containsExactly(namesake, test);
    }

    private Path withRawType(String scope, String packageName, String name) {
        Path file = root.resolve("module/src/" + scope + "/java/" + packageName + "/" + name + ".java");
        OutputFolder.writeFile(file, "package " + packageName + "; class " + name + " { java.util.List list; }");
        return file;
    }

    private Process lint() throws IOException {
        List<String> command = ThisJava.command();
        command.add(KitFolder.find().root().resolve(".ci/lint/NewSources.java").toString());
        command.addAll(List.of(root.toString(), "17", "target"));
        return new ProcessBuilder(command)
                .directory(root.resolve("module").toFile())
                .redirectErrorStream(true)
                .start();
    }

    private Pattern skippedByCheckstyle() throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(root.resolve("module/target/lint/checkstyle.properties"))) {
            properties.load(in);
        }
        return Pattern.compile(properties.getProperty("skipped"));
    }
}
