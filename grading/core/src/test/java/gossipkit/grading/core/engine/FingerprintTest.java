package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FingerprintTest {

    private static final String CHECKS = "tests/src/main/java/gossipkit/tests/";
    private static final String VOCABULARY = "exercise/src/main/java/gossipkit/";

    @TempDir
    private Path root;

    /** Two labs, of which waves uses the vocabulary of tides. */
    @BeforeEach
    void writeSources() {
        write("tests/src/main/resources/gossipkit/tests/tides/lab.yaml", "");
        write("tests/src/main/resources/gossipkit/tests/waves/lab.yaml", "");
        write(CHECKS + "tides/Ebb.java", "class Ebb {\n}\n");
        write(CHECKS + "waves/Surf.java", "import gossipkit.tides.Level;");
    }

    @ParameterizedTest
    @CsvSource({
        CHECKS + "tides/Ebb.java, tides tides.checks tides.shown",
        CHECKS + "tides/hidden/Flood.java, tides tides.checks",
        CHECKS + "tides/viva/Scene.java, ''",
        CHECKS + "Check.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        VOCABULARY + "tides/Level.java, tides tides.checks tides.shown waves waves.checks waves.shown",
        VOCABULARY + "waves/Height.java, waves waves.checks waves.shown",
        VOCABULARY + "exercise/tides/Starter.java, ''",
        "grading/core/src/main/java/gossipkit/grading/core/Rubric.java, tides tides.shown waves waves.shown",
        "grading/remote/src/main/java/gossipkit/grading/remote/Host.java, tides tides.shown waves waves.shown",
        "grading/report/src/main/java/gossipkit/grading/report/Page.java, ''",
        "pom.xml, tides tides.checks tides.shown waves waves.checks waves.shown"
    })
    void anEditChangesTheHashesOfTheLabsThatItCanAffect(String file, String affected) {
        Map<String, String> before = SourceHashes.of(root);

        write(file, "<jqwik.version>2</jqwik.version>");

        Map<String, String> after = SourceHashes.of(root);
        assertThat(String.join(
                        " ",
                        before.keySet().stream()
                                .filter(key -> !before.get(key).equals(after.get(key)))
                                .toList()))
                .isEqualTo(affected);
    }

    @Test
    void lineEndsMakeNoDifference() {
        Map<String, String> before = SourceHashes.of(root);

        write(CHECKS + "tides/Ebb.java", "class Ebb {\r\n}\r\n");

        assertThat(SourceHashes.of(root)).isEqualTo(before);
    }

    @Test
    void theBuildHasStoredTheHashesOfTheSources() {
        Map<String, String> hashes = SourceHashes.of(Checkout.KIT.root());

        assertThat(Fingerprint.resourceFor(List.of(Labs.flagship()), true))
                .isEqualTo("swim=" + hashes.get("swim") + "\n");
        assertThat(Fingerprint.resourceFor(List.of(Labs.flagship()), false))
                .isEqualTo("swim=" + hashes.get("swim.shown") + "\n");
    }

    @Test
    void eachLabHasItsOwn() {
        assertThat(Labs.all().stream().map(Fingerprint::of))
                .doesNotHaveDuplicates()
                .allMatch(fingerprint -> fingerprint.matches("[0-9a-f]{12}"));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(root.resolve(file), text);
    }
}
