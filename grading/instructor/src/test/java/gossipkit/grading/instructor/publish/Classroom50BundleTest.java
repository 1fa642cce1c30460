package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Classroom50BundleTest {

    @TempDir
    private Path folder;

    /** Two equal jars of random bytes: a zip stores both, xz only one. */
    private Path write(int bytesMax) throws IOException {
        byte[] jar = new byte[100_000];
        new Random(1).nextBytes(jar);
        Path file = folder.resolve("kit.zip");
        new Classroom50Bundle(new RuntimeZip("kit.zip", "kit", List.of()), bytesMax)
                .write(file, new TreeMap<>(Map.of("a.jar", jar, "b.jar", jar)), Labs.flagship());
        return file;
    }

    @ParameterizedTest
    @CsvSource({"250000, a.jar", "150000, jars.zip.xz"})
    void xzIsUsedOnlyIfThePlainZipIsTooLarge(int bytesMax, String entry) throws IOException {
        Path file = write(bytesMax);

        assertThat(file.toFile().length()).isLessThan(bytesMax);
        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertThat(zip.getEntry("kit/grading/lib/" + entry)).isNotNull();
        }
    }

    @Test
    void aBundleThatCannotFitIsRefused() {
        assertThatThrownBy(() -> write(100_000)).isInstanceOf(UsageError.class).hasMessageContaining("at most 100000");
    }
}
