package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class JavaReleaseTest {
    /** The build compiles them for the newest release. A course's handout and batch use the release of the course. */
    @Test
    void apiTypesStartersAndReferencesCompileForTheOldestRelease(@TempDir Path classes) throws IOException {
        List<String> arguments = ThisJava.compilerOptions(JavaRelease.JAVA_17);
        arguments.addAll(List.of("-d", classes.toString()));
        for (String module : List.of("exercise", "solution")) {
            try (Stream<Path> files = Files.walk(Checkout.path(module + "/src/main/java"))) {
                files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
            }
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));

        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
