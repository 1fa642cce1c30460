package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.ThisJava;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

/** What the JVM prints during a grade would be shown as the submission's output. */
@Tag("ci")
class MockWarningsTest {
    static final class Mocking {
        static void main() {
            System.out.print(Mockito.mock(List.class).size());
        }
    }

    @Test
    void aMockMakesTheJvmWarnOfNeitherAgentsNorUnsafe() throws Exception {
        List<String> command = ThisJava.command();
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Mocking.class.getName()));

        Process java = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .endsWith("0")
                .doesNotContain("WARNING", "self-attaching");
    }
}
