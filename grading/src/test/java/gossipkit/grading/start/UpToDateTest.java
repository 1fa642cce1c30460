package gossipkit.grading.start;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpToDateTest {

    private static final Instant BUILT = Instant.parse("2100-01-01T00:00:00Z");

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({
        "pom.xml, false",
        "grading/core/src/main/java/A.java, false",
        "grading/jvm/common.args, false",
        "grading/core/src/test/java/A.java, true",
        "exercise/src/main/java/gossipkit/swim/A.java, false",
        "exercise/src/main/java/gossipkit/exercise/swim/A.java, true",
        "solution/src/main/java/A.java, true"
    })
    void onlyAnEditOfTheKitItselfNeedsABuild(String edited, boolean built) throws Exception {
        write("pom.xml", BUILT);
        write("grading/target/kit.stamp", BUILT);
        Files.copy(Checkout.path(BuildInputs.FILE), root.resolve(BuildInputs.FILE));
        write(edited, BUILT.plusSeconds(10));

        assertThat(UpToDate.isBuilt(root)).isEqualTo(built);
        if (!OperatingSystem.WINDOWS.isCurrent()) {
            assertThat(isBuiltForBash()).isEqualTo(built);
        }
    }

    /** The script's last line builds, so it is left out. */
    private boolean isBuiltForBash() throws Exception {
        String functions =
                Files.readString(Checkout.path("grading/checkout.sh")).replace("up_to_date || build", "");
        String script =
                "root=$PWD here=$PWD/grading target=$PWD/grading/target jar=pom.xml\n" + functions + "up_to_date";
        return new ProcessBuilder("bash", "-euc", script)
                        .directory(root.toFile())
                        .start()
                        .waitFor()
                == 0;
    }

    private void write(String path, Instant time) throws IOException {
        OutputFolder.writeFile(root.resolve(path), "");
        Files.setLastModifiedTime(root.resolve(path), FileTime.from(time));
    }
}
