package gossipkit.grading.core.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.entry;

import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.Archives;
import gossipkit.grading.core.submission.HandIn;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubjectFinderTest {

    private static final String PROTOCOL = "class GossipProtocol { Probe probe; }";
    private static final String PROBE = "class Probe {}";

    @TempDir
    Path folder;

    private SubjectFinder finder;

    @BeforeEach
    void aKit() {
        KitFolder kit = new KitFolder(folder.resolve("kit"));
        finder = new SubjectFinder(kit, new KnownMutants(kit, Optional.empty()), folder.resolve("here"));
    }

    private Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Path zip(String... paths) throws IOException {
        Path file = folder.resolve("alice.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String path : paths) {
                zip.putNextEntry(new ZipEntry(path));
                zip.write(bytes(path.endsWith("Probe.java") ? PROBE : PROTOCOL));
            }
        }
        return file;
    }

    private SubjectSources find(Path path) throws Ungradable {
        return finder.parse(path.toString()).sources();
    }

    private String reason(Path path) {
        return reason(path, Verdict.NOT_FOUND);
    }

    private String reason(Path path, Verdict verdict) {
        Ungradable ungradable = catchThrowableOfType(Ungradable.class, () -> find(path));
        assertThat(ungradable.verdict()).isEqualTo(verdict);
        assertThat(ungradable.subject()).isEqualTo(path.getFileName().toString());
        return ungradable.reason();
    }

    @Test
    void exerciseAndSolutionAreTheKitsOwn() throws Exception {
        write("kit/exercise/src/main/java/gossipkit/exercise/swim/GossipProtocol.java", "mine");
        write("kit/solution/src/main/java/gossipkit/solution/swim/GossipProtocol.java", "theirs");

        assertThat(finder.parse("exercise").sources().files()).containsEntry("GossipProtocol.java", "mine");
        assertThat(finder.parse("exercise").sources().name()).isEqualTo("exercise");
        assertThat(finder.parse("solution").sources().files()).containsEntry("GossipProtocol.java", "theirs");
    }

    @Test
    void aFolderOfThatNameBesideTheCallerIsNotMistakenForTheKitsOwn() throws Exception {
        write("kit/solution/src/main/java/gossipkit/solution/swim/GossipProtocol.java", "theirs");
        write("here/solution/GossipProtocol.java", "somebody's");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("solution").sources())
                .withMessageContaining(folder.resolve("here/solution").toString())
                .withMessageContaining(folder.resolve("kit/solution").toString())
                .withMessageContaining("write ./solution for the first");
    }

    @Test
    void aLearnersKitHasNoSolutionAndNoMutants() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("solution").sources())
                .withMessageStartingWith("this kit has no solution: there is no folder ");
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("mutant:any").sources())
                .withMessage("this kit has no mutants");
    }

    @Test
    void aFolderIsSearchedForTheClassAndTheFilesThatItUses() throws Exception {
        write("alice/README.md", "hello");
        write("alice/src/main/java/Main.java", "elsewhere");
        write("alice/src/main/java/swim/GossipProtocol.java", PROTOCOL);
        write("alice/src/main/java/swim/Probe.java", "class Probe {}");
        write("alice/src/main/java/swim/deeper/Other.java", "elsewhere");

        SubjectSources sources = find(folder.resolve("alice"));

        assertThat(sources.name()).isEqualTo("alice");
        assertThat(sources.files())
                .containsOnlyKeys("GossipProtocol.java", "Probe.java")
                .containsEntry("Probe.java", "class Probe {}");
    }

    @Test
    void aBonusThatIsNoTextOrTooMuchIsNoFaultOfTheBase() throws Exception {
        write("alice/GossipProtocol.java", PROTOCOL);
        Path bonus = write("alice/AdvancedGossipProtocol.java", " ".repeat(Limits.SOURCE_FILE_BYTES + 1));

        assertThat(HandIn.passedOver(find(folder.resolve("alice"))))
                .containsOnly(entry(
                        "AdvancedGossipProtocol.java", "AdvancedGossipProtocol.java is larger than 1000000 bytes"));

        Files.write(bonus, new byte[] {'a', (byte) 0xff, 'b'});

        assertThat(find(folder.resolve("alice")).files()).containsEntry("AdvancedGossipProtocol.java", "a\u00ffb");
    }

    @Test
    void whatToolsLeaveBehindIsIgnored() throws Exception {
        write("alice/swim/GossipProtocol.java", PROTOCOL);
        write("alice/target/GossipProtocol.java", PROTOCOL);
        write("alice/.history/swim/GossipProtocol.java", PROTOCOL);
        write("alice/__MACOSX/swim/GossipProtocol.java", PROTOCOL);
        write("alice/swim/._GossipProtocol.java", "\0");

        assertThat(find(folder.resolve("alice")).files()).containsOnlyKeys("GossipProtocol.java");
    }

    @Test
    void aZipIsSearchedLikeAFolder() throws Exception {
        Path zip = zip(
                "a/swim/GossipProtocol.java",
                "a/swim/Probe.java",
                "a/target/GossipProtocol.java",
                "__MACOSX/a/swim/GossipProtocol.java",
                "a/pom.xml");

        assertThat(find(zip).name()).isEqualTo("alice.zip");
        assertThat(find(zip).files())
                .containsOnlyKeys("GossipProtocol.java", "Probe.java")
                .containsEntry("Probe.java", PROBE);
    }

    @Test
    void aZipMayBeMadeOnWindows() throws Exception {
        assertThat(find(zip("a\\swim\\GossipProtocol.java", "a\\swim\\Probe.java"))
                        .files())
                .containsOnlyKeys("GossipProtocol.java", "Probe.java");
    }

    @Test
    void aZipMayNameItsOwnFolder() throws Exception {
        assertThat(find(zip("./GossipProtocol.java", "././Probe.java")).files())
                .containsOnlyKeys("GossipProtocol.java", "Probe.java");
        assertThat(find(zip("swim/./GossipProtocol.java")).files()).containsOnlyKeys("GossipProtocol.java");
    }

    @Test
    void entriesThatClimbOutOfTheZipAreIgnored() throws Exception {
        Path zip = zip("../GossipProtocol.java", "a/../../GossipProtocol.java", "/GossipProtocol.java");

        assertThat(reason(zip)).isEqualTo("no GossipProtocol.java in alice.zip: hand in the file of that name");
    }

    @Test
    void aZipThatIsNoneIsToldSo() throws Exception {
        assertThat(reason(write("alice.zip", "PK, almost"), Verdict.UNREADABLE))
                .isEqualTo("alice.zip is not a zip, jar, 7z or tar archive: hand in a zip");
    }

    @Test
    void aZipThatIsDamagedInsideIsToldSo() throws Exception {
        Path zip = zip("swim/GossipProtocol.java");
        byte[] bytes = Files.readAllBytes(zip);
        // The deflated text comes right after the entry's name.
        Arrays.fill(bytes, 54, 60, (byte) 0xff);
        Files.write(zip, bytes);

        assertThat(reason(zip, Verdict.UNREADABLE)).isEqualTo("alice.zip is damaged: pack your sources again");
    }

    @Test
    void archivesInAFolderAreOpenedIfTheClassIsNotBesideThem() throws Exception {
        Path old = folder.resolve("alice/old.zip");
        write("alice/README.md", "");
        Files.write(old, Archives.zip(Map.of("GossipProtocol.java", bytes(PROTOCOL), "Probe.java", bytes(PROBE))));
        assertThat(find(folder.resolve("alice")).files()).containsOnlyKeys("GossipProtocol.java", "Probe.java");

        write("alice/GossipProtocol.java", PROTOCOL);

        assertThat(find(folder.resolve("alice")).files()).containsOnly(entry("GossipProtocol.java", PROTOCOL));
    }

    @Test
    void anArchiveThatCannotBeOpenedDoesNotHideAnother() throws Exception {
        write("alice/a.rar", "Rar!");
        Files.write(folder.resolve("alice/b.zip"), Archives.zip(Map.of("GossipProtocol.java", bytes(PROTOCOL))));

        assertThat(find(folder.resolve("alice")).files()).containsOnlyKeys("GossipProtocol.java");
    }

    @Test
    void aClassInEachOfTwoArchivesIsListed() throws Exception {
        byte[] zip = Archives.zip(Map.of("GossipProtocol.java", bytes(PROTOCOL)));
        byte[] other = Archives.zip(Map.of("GossipProtocol.java", bytes("class GossipProtocol {}")));
        Path both = Files.write(folder.resolve("alice.zip"), Archives.zip(Map.of("a.zip", zip, "b.zip", other)));

        assertThat(reason(both, Verdict.AMBIGUOUS)).contains("a.zip/GossipProtocol.java, b.zip/GossipProtocol.java");
    }

    @Test
    @Tag("ci")
    void whatUnpacksToTooMuchIsRefusedInWhateverForm() throws Exception {
        byte[] zeros = new byte[UnpackLimit.BYTES_MAX / 2 + 1];
        byte[] zip = Archives.zip(Map.of("a.zip", zeros, "b.zip", zeros));
        byte[] tgz = Archives.gzip(Archives.tar(Map.of("a.bin", zeros, "b.bin", zeros)));

        for (Path bomb : List.of(
                Files.write(folder.resolve("alice.zip"), zip),
                Files.write(folder.resolve("alice.tgz"), tgz),
                Files.write(folder.resolve("nested.zip"), Archives.zip(Map.of("alice.zip", zip))))) {
            assertThat(reason(bomb, Verdict.UNREADABLE)).endsWith(" holds more than 100 MB: hand in only your sources");
        }
    }

    @Test
    void aFileThatMayNotBeReadIsToldSoWithoutItsPath() {
        assertThat(SourceSearch.unreadable("alice", new AccessDeniedException("/home/teacher/alice"))
                        .reason())
                .isEqualTo("alice cannot be read: permission denied");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aJavaFileIsTakenWithoutItsNeighbours() throws Exception {
        Path file = write("alice/GossipProtocol.java", PROTOCOL);
        write("alice/Probe.java", "class Probe {}");

        assertThat(find(file).name()).isEqualTo("GossipProtocol.java");
        assertThat(find(file).files()).containsOnlyKeys("GossipProtocol.java");
    }

    @Test
    void aJavaFileOfAnyNameIsTakenForTheProtocol() throws Exception {
        Path file = write("alice.java", PROTOCOL);

        assertThat(find(file).name()).isEqualTo("alice.java");
        assertThat(find(file).files()).containsOnly(entry("GossipProtocol.java", PROTOCOL));
    }

    @Test
    void aFolderWithoutTheClassIsToldSo() throws Exception {
        write("alice/Main.java", "class Main {}");

        assertThat(reason(folder.resolve("alice")))
                .startsWith("no GossipProtocol.java in alice: ")
                .endsWith("found: Main.java");
    }

    @Test
    void inAWholeKitTheClassIsTheOneInItsPlace() throws Exception {
        write("alice/kit/exercise/src/main/java/gossipkit/exercise/swim/GossipProtocol.java", "hers");
        write("alice/kit/grading/src/test/resources/GossipProtocol.java", PROTOCOL);

        assertThat(find(folder.resolve("alice")).files()).containsEntry("GossipProtocol.java", "hers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "windows-1252", "UTF-16", "x-UTF-16LE-BOM"})
    void textMayHaveTheEncodingOfAnyEditor(String encoding) throws Exception {
        String text = "// l'été\n" + PROTOCOL;
        Path file = Files.writeString(folder.resolve("GossipProtocol.java"), text, Charset.forName(encoding));

        assertThat(find(file).files()).containsOnly(entry("GossipProtocol.java", text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsRefusedWithItsCause(String encoding) throws Exception {
        Path file = Files.writeString(folder.resolve("GossipProtocol.java"), PROTOCOL, Charset.forName(encoding));

        assertThat(reason(file, Verdict.NOT_COMPILED))
                .isEqualTo("GossipProtocol.java looks like UTF-16 without a byte order mark: save it as UTF-8");
    }

    @Test
    void aMarkAtTheStartIsNoText() throws Exception {
        assertThat(find(write("GossipProtocol.java", "\ufeff" + PROTOCOL)).files())
                .containsOnly(entry("GossipProtocol.java", PROTOCOL));
    }

    @Test
    void anEmptyFileIsToldSo() throws Exception {
        assertThat(reason(write("alice.java", "\n"))).isEqualTo("alice.java is empty: hand in your class");
    }

    @Test
    void aFileMustBeOfASaneSize() throws Exception {
        assertThat(reason(write("GossipProtocol.java", " ".repeat(1_000_001))))
                .isEqualTo("GossipProtocol.java is larger than 1000000 bytes");
    }

    @Test
    void thereMustBeASaneNumberOfFiles() throws Exception {
        write("alice/GossipProtocol.java", "class GossipProtocol { Part0 first; }");
        for (int number = 0; number < 200; number++) {
            write("alice/Part" + number + ".java", "class Part" + number + " { Part" + (number + 1) + " next; }");
        }

        assertThat(reason(folder.resolve("alice")))
                .isEqualTo("GossipProtocol.java needs more than 200 Java files: use fewer");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need special rights")
    void linksOutOfTheFolderAreNotFollowed() throws Exception {
        Path secret = write("secret/GossipProtocol.java", PROTOCOL);
        write("alice/README.md", "");
        Files.createSymbolicLink(folder.resolve("alice/GossipProtocol.java"), secret);
        Files.createSymbolicLink(folder.resolve("alice/all"), secret.getParent());

        assertThat(reason(folder.resolve("alice"), Verdict.UNREADABLE))
                .isEqualTo("GossipProtocol.java in alice is a link or a pipe: replace it with the real file");
    }

    @Test
    void aPathThatDoesNotExistIsAUsageError() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("no/such/path").sources())
                .withMessageStartingWith("no file or folder \"no/such/path\": give a lab, or the path of a folder,"
                        + " zip or .java file");
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("").sources());
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> finder.parse("nul\0").sources());
    }

    @Test
    void aFileOfAnotherKindIsAUsageError() throws Exception {
        Path file = write("notes.txt", "hello");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> find(file))
                .withMessage("notes.txt is neither a folder, nor a zip or .tar.gz, nor a .java file");
    }

    @Test
    void aPathIsReadOnceWhenItIsParsed() throws Exception {
        write("bob/VersionedRegister.java", "class VersionedRegister {}");
        Subject subject = finder.parse(folder.resolve("bob").toString());
        Files.delete(folder.resolve("bob/VersionedRegister.java"));

        assertThat(subject.lab()).isEqualTo(Labs.of("versions"));
        assertThat(subject.sources().files()).containsOnlyKeys("VersionedRegister.java");
    }
}
