package gossipkit.grading.core.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChildEnvironmentTest {

    @Test
    void aPathOutsideTheCodePageIsNamedAsTheCause() {
        List<String> command = List.of("C:\\Jürgen\\java", "-Djava.io.tmpdir=C:\\Users\\Łukasz\\Temp");

        assertThatThrownBy(() -> ChildEnvironment.requireReadable(command, Charset.forName("windows-1252")))
                .isInstanceOf(GraderFault.class)
                .hasMessageStartingWith("Java cannot open C:\\Users\\Łukasz\\Temp: ");
    }
}
