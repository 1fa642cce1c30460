package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThisJavaTest {

    @ParameterizedTest
    @CsvSource({"JAVA_TOOL_OPTIONS,-XX:+UseParallelGC", "JDK_JAVA_OPTIONS,-XX:+UseG1GC", "_JAVA_OPTIONS,-Xmx48m"})
    void aJvmStartsWhateverTheUserHasTuned(String variable, String option) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(variable, option);
        ProcessBuilder builder = new ProcessBuilder(ThisJava.command(new JavaOptions(environment)));
        builder.command().add("-version");
        builder.environment().putAll(environment);

        Process java = builder.redirectErrorStream(true).start();

        String said = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(java.waitFor()).as(said).isZero();
    }

    @Test
    void propertiesLeaveTheKitItsOwnTuning() {
        assertThat(ThisJava.command(new JavaOptions(Map.of("JAVA_TOOL_OPTIONS", "-Dhttp.proxyPort=8080"))))
                .contains("-XX:+UseSerialGC");
    }
}
