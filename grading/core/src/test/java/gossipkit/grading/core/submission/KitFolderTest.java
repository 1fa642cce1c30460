package gossipkit.grading.core.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KitFolderTest {

    @TempDir
    Path folder;

    @Test
    void isTheNearestFolderAroundTheWorkingDirectory() throws IOException {
        Files.createDirectories(folder.resolve("exercise/src/main"));
        Files.createDirectories(folder.resolve("grading"));

        assertThat(KitFolder.around(folder.resolve("exercise/src/main"))).isEqualTo(new KitFolder(folder));
    }

    @Test
    void farFromAnyKitItIsTheOneThatTheJarsAreIn() throws IOException {
        Path kit = Files.createDirectories(folder.resolve("kit/exercise")).getParent();
        Path jars = Files.createDirectories(kit.resolve("grading/lib"));

        assertThat(KitFolder.around(folder, jars.resolve("core.jar"))).isEqualTo(new KitFolder(kit));
    }

    @Test
    void onlyThePackageKeepsItsCacheOutsideAndRefusesToBeChanged() throws IOException {
        KitFolder kit = new KitFolder(folder);
        kit.requireCheckout("lab new");
        assertThat(kit.cache()).startsWithRaw(folder);

        Files.createFile(Files.createDirectory(folder.resolve("grading")).resolve("gossipkit-grading.jar"));

        assertThat(kit.cache()).startsWithRaw(UserCache.folder());
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> kit.requireCheckout("lab new"))
                .withMessageStartingWith("lab new changes the kit's sources, so it needs a checkout and Maven");
    }

    @Test
    void outsideOfAKitThereIsNone() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> KitFolder.around(folder))
                .withMessageStartingWith(
                        folder + " is not inside the kit: no folder around it holds exercise/ and grading/");
    }

    @Test
    void isFoundFromATestOfThisModule() {
        assertThat(KitFolder.find().root())
                .isEqualTo(Path.of("").toAbsolutePath().getParent().getParent());
    }
}
