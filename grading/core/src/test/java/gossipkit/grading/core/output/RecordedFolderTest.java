package gossipkit.grading.core.output;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedFolderTest {

    @TempDir
    private Path out;

    private final Backups backups = new Backups();

    @Test
    void anEditedFileIsCopiedAndNamedBeforeItIsReplacedOrDeleted() throws IOException {
        folder().write(Map.of("a.txt", "first", "b/c.txt", "first", "d.txt", "first"));
        Files.writeString(out.resolve("a.txt"), "typed into a");
        Files.writeString(out.resolve("b/c.txt"), "typed into c");

        folder().write(Map.of("a.txt", "second", "d.txt", "second"));
        folder().delete("b/c.txt");

        assertThat(out.resolve("a.txt")).hasContent("second");
        assertThat(out.resolve("b/c.txt")).doesNotExist();
        assertThat(out.resolve("replaced/1/a.txt")).hasContent("typed into a");
        assertThat(out.resolve("replaced/1/b/c.txt")).hasContent("typed into c");
        assertThat(backups.takeNotices())
                .singleElement(as(STRING))
                .endsWith(out.resolve("replaced/1") + ": a.txt, b/c.txt");
    }

    @Test
    void theRecordCanBeCheckedWithSha256sum() {
        folder().write("a.txt", "first");
        folder().write("a.txt", file -> Files.writeString(file, "abc"));

        assertThat(out.resolve(RecordedFolder.RECORD))
                .hasContent("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  a.txt");
    }

    @Test
    void aWriteThatStoppedHalfWayLeavesNoFileThatLooksEdited() throws IOException {
        folder().write(Map.of("a.txt", "first", "b.txt", "first"));
        Path obstacle = Files.createDirectories(out.resolve("b.txt" + OutputFolder.UNFINISHED + "/full"));
        assertThatThrownBy(() -> folder().write(new TreeMap<>(Map.of("a.txt", "second", "b.txt", "second"))))
                .isInstanceOf(UsageError.class);
        assertThat(out.resolve("a.txt")).hasContent("second");
        Files.delete(obstacle);

        folder().write(Map.of("a.txt", "third", "b.txt", "third"));

        assertThat(backups.takeNotices()).isEmpty();
    }

    @Test
    void aFileStaysIfItsCopyCannotBeWritten() throws IOException {
        folder().write("a.txt", "first");
        Files.writeString(out.resolve("a.txt"), "typed");
        Files.writeString(out.resolve(Backups.FOLDER), "no folder");

        assertThatThrownBy(() -> folder().write("a.txt", "second")).hasMessageContaining("cannot write to");

        assertThat(out.resolve("a.txt")).hasContent("typed");
    }

    /** Commands write and delete at random, while somebody edits the files. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void allThatWasTypedSurvivesAndNothingElseIsCopied(long seed) throws IOException {
        Random random = new Random(seed);
        Set<String> typed = new TreeSet<>();
        for (int step = 0; step < 100; step++) {
            RecordedFolder place = random.nextBoolean() ? folder() : folder().folder("inner");
            String name = "file" + random.nextInt(3);
            Path file = place.path().resolve(name);
            switch (random.nextInt(5)) {
                case 0 -> place.delete(name);
                case 1 -> backups.takeNotices();
                case 2 -> {
                    if (Files.exists(file)) {
                        typed.remove(Files.readString(file));
                    }
                    OutputFolder.writeFile(file, "typed " + step);
                    typed.add("typed " + step);
                }
                default -> place.write(name, "written " + random.nextInt(3));
            }
        }

        Collection<String> copies = textsIn(out.resolve(Backups.FOLDER));
        assertThat(textsIn(out)).containsAll(typed);
        assertThat(copies).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(typed);
    }

    @Test
    void aSignedFileOfAnEarlierReleaseStandsForItsNeighboursOnlyOnce() throws IOException {
        String signed = "{\"kit\": \"2.0.0\"}";
        Files.writeString(out.resolve("report.json"), signed);
        Files.writeString(out.resolve("report.txt"), "perhaps edited");
        EarlierOutput.claim(folder(), List.of("report.json"), List.of("report.json", "report.txt"));
        folder().write(Map.of("report.json", signed, "report.txt", "new"));
        Files.writeString(out.resolve("report.md"), "mine");

        assertThatThrownBy(() -> EarlierOutput.claim(folder(), List.of("report.json"), List.of("report.md")))
                .hasMessageContaining("report.md is in the way");
        assertThat(textsIn(out.resolve(Backups.FOLDER))).containsExactly("perhaps edited");
        assertThat(backups.takeNotices()).singleElement(as(STRING)).contains("had no checksum");
    }

    @Test
    void aSingleFileGetsNoRecordBesideIt() throws IOException {
        Path page = out.resolve("run.html");
        new RecordedFile(page, backups).write("first");
        new RecordedFile(page, backups).write("second");
        assertThat(out.toFile().list()).containsOnly("run.html");
        Files.writeString(page, "typed");

        new RecordedFile(page, backups).write("third");

        assertThat(out.resolve("replaced/1/run.html")).hasContent("typed");
    }

    private RecordedFolder folder() {
        return new RecordedFolder(out, backups);
    }

    private static Collection<String> textsIn(Path folder) throws IOException {
        return CodeSources.filesIn(folder).values().stream().map(TextFile::read).toList();
    }
}
