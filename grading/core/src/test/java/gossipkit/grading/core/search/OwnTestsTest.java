package gossipkit.grading.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnTestsTest {

    @TempDir
    private Path folder;

    @Test
    void allJavaFilesOfAFolderAreTakenByTheirPaths() throws Exception {
        write("ATest.java");
        write("more/BTest.java");
        write("target/CTest.java");
        Files.writeString(folder.resolve("notes.txt"), "");
        SubjectSources sources = find(folder.toString());
        assertThat(sources.name()).isEqualTo(folder.getFileName().toString());
        assertThat(sources.files()).containsOnlyKeys("ATest.java", "more/BTest.java");
    }

    @Test
    void aFileIsTakenAlone() throws Exception {
        write("ATest.java");
        write("BTest.java");
        SubjectSources sources = find(folder.resolve("BTest.java").toString());
        assertThat(sources.files()).containsOnlyKeys("BTest.java");
    }

    @Test
    void aZipIsReadWhereItIs() throws Exception {
        Path file = folder.resolve("own.zip");
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("own/ATest.java"));
            zip.write("class ATest {}".getBytes());
        }
        assertThat(find(file.toString()).files()).containsEntry("own/ATest.java", "class ATest {}");
    }

    @Test
    void whatHoldsNoTestsIsSaid() {
        assertThatThrownBy(() -> find("nowhere"))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("no file or folder \"nowhere\"");
        assertThatThrownBy(() -> find("pom.xml"))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("neither a folder, nor a zip or .tar.gz, nor a .java file");
        assertThatThrownBy(() -> find(folder.toString()))
                .isInstanceOf(Ungradable.class)
                .hasMessageStartingWith("no Java file in ");
    }

    @Test
    void ofAWholeKitOnlyTheTestsOfTheLabAndTheirHelpersAreTaken() throws Exception {
        String tests = "exercise/src/test/java/gossipkit/exercise/";
        write(tests + "sets/MergeTest.java", "sets", "import org.junit.jupiter.api.Test; class MergeTest { Two two; }");
        write(tests + "sets/MergeTest copy.java", "sets", "import org.junit.jupiter.api.Test; class MergeTest {}");
        write(tests + "sets/Two.java", "sets", "class Two {}");
        write(tests + "sets/Notes.java", "sets", "class Notes { does not compile }");
        write(tests + "seal/GateTest.java", "seal", "import org.junit.jupiter.api.Test; class GateTest {}");
        write("exercise/src/main/java/gossipkit/exercise/sets/Dots.java", "sets", "class Dots {}");
        write("ReplicatedSet.java", "sets", "public class ReplicatedSet {}");

        assertThat(OwnTests.find(folder.toString(), Optional.of(Labs.of("sets")))
                        .files())
                .containsOnlyKeys(tests + "sets/MergeTest.java", tests + "sets/Two.java");
        assertThatThrownBy(() -> find(folder.toString())).hasMessageEndingWith("choose one with --lab");
        assertThatThrownBy(() -> OwnTests.find(folder.toString(), Optional.of(Labs.of("repair"))))
                .hasMessageEndingWith("they belong to the package gossipkit.exercise.repair");
    }

    @Test
    void thePackageTellsTheLabAndARenamedFileGetsTheNameOfItsClass() throws Exception {
        write("GateTest-1.java", "seal", "public class GateTest {}");

        SubjectSources sources = find(folder.toString());

        assertThat(sources.lab().id()).isEqualTo("seal");
        assertThat(sources.files()).containsOnlyKeys("GateTest.java");
    }

    private static SubjectSources find(String path) throws Ungradable {
        return OwnTests.find(path, Optional.empty());
    }

    private void write(String path, String lab, String text) {
        OutputFolder.writeFile(folder.resolve(path), "package gossipkit.exercise." + lab + "; " + text);
    }

    private void write(String path) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "class " + file.getFileName().toString().replace(".java", " {}"));
    }

    @Test
    void withoutAPackageLineTheClassUnderTestTellsTheLab() throws Ungradable {
        OutputFolder.writeFile(
                folder.resolve("ATest.java"), "import org.junit.jupiter.api.*; class ATest { ReplicatedSet set; }");

        assertThat(OwnTests.find(folder.toString(), Optional.empty()).lab().id())
                .isEqualTo("sets");
    }
}
