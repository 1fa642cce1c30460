package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleEncodingTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a console on Java 17, sun.stdout.encoding=cp850, IBM850",
        "a file on Java 17, sun.stderr.encoding=cp850, UTF-8",
        "a console on Java 25, stdout.encoding=cp437, IBM437",
        "a console after chcp 1252, stdout.encoding=cp1252, windows-1252",
        "a file on Java 25, stdout.encoding=Cp1252, UTF-8",
        "a code page that Java lacks, sun.stdout.encoding=cp65001, UTF-8"
    })
    void aConsoleGetsItsCodePageAndAllElseUtf8(String where, String property, String expected) throws IOException {
        Properties system = new Properties();
        system.load(new StringReader("native.encoding=Cp1252\n" + property));

        assertThat(StandardOutput.charset("stdout", system)).isEqualTo(Charset.forName(expected));
    }
}
