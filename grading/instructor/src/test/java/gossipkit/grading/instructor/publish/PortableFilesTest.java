package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableFilesTest {

    @TempDir
    private Path folder;

    @Test
    void whatFileManagersAndEditorsLeaveIsNotHandedOut() throws IOException {
        for (String name :
                List.of(".DS_Store", "._A.java", "Thumbs.db", "desktop.ini", "A.java~", "A.java", ".gitignore")) {
            Files.createFile(folder.resolve(name));
        }

        assertThat(PortableFiles.in(folder)).containsOnlyKeys("A.java", ".gitignore");
    }

    @Test
    void textIsTheSameWhicheverEditorSavedIt() throws IOException {
        Path page = Files.writeString(folder.resolve("README.md"), "café\r\n", StandardCharsets.UTF_16);
        Path script = Files.writeString(folder.resolve("kit.cmd"), "a\nb\r\n");

        assertThat(PortableFiles.read(page)).asString(StandardCharsets.UTF_8).isEqualTo("café\n");
        assertThat(PortableFiles.read(script)).asString(StandardCharsets.UTF_8).isEqualTo("a\r\nb\r\n");
    }

    @Test
    void aPictureStaysAsItIs() throws IOException {
        byte[] picture = {-119, 'P', 'N', 'G', '\r', '\n'};

        assertThat(PortableFiles.read(Files.write(folder.resolve("tree.png"), picture)))
                .isEqualTo(picture);
    }
}
