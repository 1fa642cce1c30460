package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    /** The detector's full guess is wrong for several of these. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "int größe;",
                "int ação;",
                "// see § 3\n",
                "// don’t\r\n",
                "char c = 'é', d = '€';",
                "/* déjà*/",
                "// «\u00a0oui\u00a0»",
                "String red = \"\033[31mé\";",
                "René"
            })
    void aShortTextIsReadInEveryUsualEncoding(String text) {
        for (String charset : List.of("UTF-8", "windows-1252", "UTF-16")) {
            assertThat(TextFile.decode(text.getBytes(Charset.forName(charset))))
                    .as(charset)
                    .isEqualTo(text);
        }
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            assertThat(TextFile.decode(("\ufeff" + text).getBytes(Charset.forName(charset))))
                    .as("%s with a mark", charset)
                    .isEqualTo(text);
        }
    }

    @Test
    void utf16WithoutAMarkIsRefused(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("course.yaml"), "labs:", StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> TextFile.read(file)).hasMessageContainingAll("course.yaml", "save it as UTF-8");
        assertThatThrownBy(() -> TextFile.contentOf(file)).hasMessageContaining("without a byte order mark");
    }
}
