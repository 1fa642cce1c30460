package gossipkit.grading.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnTestsTest {

    private static final String JUNIT = "import org.junit.jupiter.api.Test; ";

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
                .hasMessageEndingWith("they belong in the package gossipkit.exercise.repair");
    }

    @Test
    void thePackageTellsTheLabAndARenamedFileGetsTheNameOfItsClass() throws Exception {
        write("GateTest-1.java", "seal", "public class GateTest {}");

        SubjectSources sources = find(folder.toString());

        assertThat(sources.lab().id()).isEqualTo("seal");
        assertThat(sources.files()).containsOnlyKeys("GateTest.java");
    }

    @Test
    void filesThatNeverLeadToTheLabsClassAreNotTakenAndReachNoLimit() throws Exception {
        String junit = "import org.junit.jupiter.api.Test; ";
        for (int i = 0; i <= Limits.SOURCE_FILES; i++) {
            save("week1/Old" + i + "Test.java", junit + "class Old" + i + "Test { Kettle kettle; }");
        }
        save("week1/MyTest.java", junit + "class MyTest extends Base {}");
        save("week1/Base.java", "class Base { Kettle kettle; }");
        save("week2/Base.java", "class Base { ReplicatedSet set; }");
        save("week2/MyTest.java", junit + "class MyTest extends Base { @Source(\"rows.Rows#all\") void a() {} }");
        save("week2/Rows.java", "package rows; " + junit + "class Rows {}");
        save("week2/Namesake.java", "package other; " + junit + "class Namesake { ReplicatedSet set; }");

        assertThat(OwnTests.find(folder.toString(), Optional.of(Labs.of("sets")))
                        .files())
                .containsOnlyKeys("week2/Base.java", "week2/MyTest.java", "week2/Rows.java");
    }

    @Test
    void aTestOfAnOwnMainClassThatUsesTheLabIsTaken() throws Exception {
        String head = "package gossipkit.exercise.sets; import org.junit.jupiter.api.Test; ";
        save("src/main/java/Pair.java", head + "class Pair { ReplicatedSet left; }");
        save("src/main/java/Kettle.java", head + "class Kettle {}");
        save("src/test/java/MyTest.java", head + "class MyTest { ReplicatedSet set; }");
        save("src/test/java/PairTest.java", head + "class PairTest { Pair pair; }");
        save("src/test/java/KettleTest.java", head + "class KettleTest { Kettle kettle; }");

        assertThat(find(folder.toString()).files())
                .containsOnlyKeys("src/test/java/MyTest.java", "src/test/java/PairTest.java");
    }

    @Test
    void onlyTheNamedDataOfTheSameProjectIsTakenWithinTheLimit() throws Exception {
        save("two/src/test/java/MyTest.java", """
                import org.junit.jupiter.api.Test;
                class MyTest { ReplicatedSet set; @CsvFileSource(resources = {"/a.csv", "/large.csv"}) void a() {} }""");
        save("two/src/test/resources/a.csv", "1");
        save("two/src/test/resources/unnamed.csv", "2");
        save("two/src/test/resources/large.csv", "3".repeat(Limits.SOURCE_FILE_BYTES + 1));
        save("one/src/test/resources/a.csv", "4");

        SubjectSources before = find(folder.toString());
        save("two/src/test/resources/a.csv", "5");

        assertThat(before.data()).containsOnlyKeys("two/src/test/resources/a.csv");
        assertThat(find(folder.toString()).codeHash()).isNotEqualTo(before.codeHash());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkIsNoDataFile() throws Exception {
        save("secret.csv", "1");
        save("ada/MyTest.java", "class MyTest { @CsvFileSource(files = {\"a.csv\", \"../secret.csv\"}) void a() {} }");
        Files.createSymbolicLink(folder.resolve("ada/a.csv"), folder.resolve("secret.csv"));

        assertThat(find(folder.resolve("ada").toString()).data()).isEmpty();
    }

    @Test
    void aLocalRunFindsTheResourcesBesideTheFolderOfTheTests() throws Exception {
        write(
                "exercise/src/test/java/gossipkit/exercise/sets/MyTest.java",
                "sets",
                "class MyTest { @CsvFileSource(resources = \"/a.csv\") void a() {} }");
        save("exercise/src/test/resources/a.csv", "1");

        assertThat(OwnTests.local(new KitFolder(folder), Labs.of("sets")).data())
                .containsOnlyKeys("src/test/resources/a.csv");
    }

    /** The list names a lab that this kit does not know, as in a platform's package. */
    private void saveHandout(String folderOfOther) {
        save(ProjectPlace.FILE, """
                {"sets": {"folder": "labs/sets/", "sources": "labs/sets/code/", "tests": "labs/sets/mine/", "given": []},
                 "tea": {"folder": "@", "sources": "@code/", "tests": "@test/", "given": ["@test/TeaTest.java"]}}""".replace("@", folderOfOther));
        save("labs/sets/code/ReplicatedSet.java", "class ReplicatedSet {}");
        save(folderOfOther + "code/Kettle.java", "class Kettle {}");
        save(folderOfOther + "test/TeaTest.java", JUNIT + "class TeaTest { Kettle edited; }");
        save(folderOfOther + "test/MoreTest.java", JUNIT + "class MoreTest { Cup cup; }");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "labs/tea/"})
    void withoutTestsAnotherLabsAreLeftAloneAndTheFolderIsNamed(String folderOfOther) {
        saveHandout(folderOfOther);

        assertThatThrownBy(this::testsOfSets).hasMessageEndingWith("they belong in the folder labs/sets/mine/");
    }

    @Test
    void aZipOfTheHandoutTellsTheFoldersToo(@TempDir Path uploads) throws IOException {
        saveHandout("");
        Path zip = uploads.resolve("ada.zip");
        Files.write(zip, JarBytes.of(CodeSources.contents(folder, any -> true)));

        assertThatThrownBy(() -> OwnTests.find(zip.toString(), Optional.of(Labs.of("sets"))))
                .hasMessageEndingWith("they belong in the folder labs/sets/mine/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "labs/tea/"})
    void testsOfAnotherLabsClassOfTheSameNameAreNotTaken(String folderOfOther) throws Ungradable {
        saveHandout(folderOfOther);
        save(folderOfOther + "code/ReplicatedSet.java", "class ReplicatedSet {}");
        save(folderOfOther + "test/TeaTest.java", JUNIT + "class TeaTest { ReplicatedSet set; }");
        save(folderOfOther + "test/MoreTest.java", JUNIT + "class MoreTest { ReplicatedSet set; }");
        save("TeaTest.java", JUNIT + "class TeaTest { ReplicatedSet mine; }");

        assertThat(testsOfSets().files()).containsOnlyKeys("TeaTest.java");
    }

    @Test
    void testsOfThisLabCountInAnotherLabsFolderEvenBesideACopyOfTheClass() throws Ungradable {
        saveHandout("labs/tea/");
        save("labs/tea/code/ReplicatedSet.java", "class ReplicatedSet {}");
        save("labs/tea/test/Base.java", JUNIT + "class Base { ReplicatedSet set; }");
        save("labs/tea/test/SetTest.java", JUNIT + "class SetTest extends Base {}");

        assertThat(testsOfSets().files()).containsOnlyKeys("labs/tea/test/Base.java", "labs/tea/test/SetTest.java");
    }

    @Test
    void looseTestsOfAnotherClassAreNotBlamed() {
        save("Kettle.java", "class Kettle {}");
        save("KettleTest.java", JUNIT + "class KettleTest { Kettle kettle; }");

        assertThatThrownBy(this::testsOfSets).hasMessageStartingWith("no tests of the lab sets");
    }

    @Test
    void aTestThatMisspellsTheClassStaysForTheCompilerToExplain() throws Ungradable {
        saveHandout("labs/tea/");
        save("labs/sets/mine/MyTest.java", JUNIT + "class MyTest { ReplicatedSat set; }");

        assertThat(testsOfSets().files()).containsOnlyKeys("labs/sets/mine/MyTest.java");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<<<<<<< HEAD", "null", "{\"tea\": null}", "{\"tea\": {}}"})
    void aDamagedListOfProjectsCostsNoTest(String list) throws Ungradable {
        save(ProjectPlace.FILE, list);
        save("MyTest.java", JUNIT + "class MyTest { ReplicatedSet set; }");

        assertThat(testsOfSets().files()).containsOnlyKeys("MyTest.java");
    }

    private SubjectSources testsOfSets() throws Ungradable {
        return OwnTests.find(folder.toString(), Optional.of(Labs.of("sets")));
    }

    private void save(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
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
