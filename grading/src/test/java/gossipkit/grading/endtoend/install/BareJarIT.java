package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code java -jar}, without the launcher and far from the checkout. */
class BareJarIT {

    private static final Path JAR = Checkout.path("grading/target/gossipkit-grading.jar");

    @TempDir
    private Path folder;

    @Test
    void aJarInItsCheckoutFindsIt() throws Exception {
        assertThat(run(JAR, "labs", 0)).contains("swim", "rumour");
    }

    @Test
    void aJarAloneTellsItsVersionAndWhatIsMissing() throws Exception {
        Path alone = Files.copy(JAR, folder.resolve("kit.jar"));

        assertThat(run(alone, "--version", 0)).isEqualToIgnoringNewLines("Gossip Kit " + KitVersion.text());
        assertThat(run(alone, "grade", 4)).hasLineCount(1).contains("unpack all of gossip-kit-");
    }

    @Test
    void allJarsWithoutTheKitsFilesDoSoToo() throws Exception {
        Path copy = Files.copy(JAR, folder.resolve("kit.jar"));
        Path libraries = Files.createDirectory(folder.resolve("lib"));
        for (Path library : CodeSources.filesIn(JAR.resolveSibling("lib")).values()) {
            Files.copy(library, libraries.resolve(library.getFileName()));
        }

        assertThat(run(copy, "--version", 0)).isEqualToIgnoringNewLines("Gossip Kit " + KitVersion.text());
        assertThat(run(copy, "grade", 2)).hasLineCount(1).contains("Run the script kit of the unpacked zip");
    }

    private String run(Path jar, String argument, int status) throws Exception {
        List<String> command = ThisJava.command();
        command.addAll(List.of("-jar", jar.toString(), argument));
        return Machine.outputOf(new ProcessBuilder(command).directory(folder.toFile()), status);
    }
}
