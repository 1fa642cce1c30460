package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.report.marking.MarkingScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A results folder is for one lab, is closed to others, and never costs an instructor a file. */
class ResultsFolderTest {
    private static final String MINE = "Name,Midterm\nEmmy,17";

    @TempDir
    private Path folder;

    private MarksDesk desk;

    @BeforeEach
    void open() {
        desk = new MarksDesk(folder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gradebook.csv",
                "grades.csv",
                "final.csv",
                "class.md",
                "marks.json",
                "canvas/marks.csv",
                "reports/Emmy_7/report.txt",
                "terms/roster.csv",
                "hand-ins.csv"
            })
    void aTakenNameStopsTheFirstRunBeforeItWrites(String name) throws IOException {
        Path mine = desk.write("out/" + name, MINE);

        assertThatThrownBy(() -> desk.run(80)).hasMessageContainingAll(name.split("/")[0], "is in the way");

        assertThat(mine).hasContent(MINE);
        assertThat(CodeSources.filesIn(desk.out(""))).containsOnlyKeys(name);
    }

    @Test
    void aCopyOfTheKitsMarksDoesNotMakeAFolderTheKits() {
        desk.write("out/final.csv", "learner,submission,score,final,passed,remark\nEmmy,Emmy_7,90.0,90.0,true,");

        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining("final.csv is in the way");
    }

    @Test
    void otherFilesStayThroughEachRun() {
        List<Path> mine = Stream.of("notes.txt", "final.csv.tmp", "moodle/export.csv")
                .map(name -> desk.write("out/" + name, MINE))
                .toList();

        desk.run(70, roster());
        desk.run(80, roster());
        desk.run(90);

        assertThat(mine).allSatisfy(file -> assertThat(file).hasContent(MINE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"gradebook.csv", "canvas/marks.csv", "moodle/feedback.zip", "grades.csv", "scores.csv"})
    void aFileThatIsAddedLaterStays(String name) {
        desk.run(80);
        Path mine = desk.write("out/" + name, MINE);

        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining(mine + " is in the way");

        assertThat(mine).hasContent(MINE);
    }

    @Test
    void aFileThatIsSavedOverTheKitsUploadIsCopied() {
        desk.run(80, roster());
        desk.write("out/gradebook.csv", MINE);

        assertThat(desk.run(80, roster())).contains(desk.out("replaced/1") + ": gradebook.csv");

        assertThat(desk.out("replaced/1/gradebook.csv")).hasContent(MINE);
    }

    @Test
    void aRegradeOfUneditedFilesCopiesNothing() {
        desk.run(70, roster(), desk.table("adjust", "Emmy,5,appeal"));
        desk.run(80, roster(), desk.table("adjust", "Emmy,6,appeal"));
        desk.run(90, "--forget=adjust");

        assertThat(desk.out(Backups.FOLDER)).doesNotExist();
    }

    @Test
    void theChecksumsOfFormat12StillShowAnUneditedUpload() throws IOException {
        desk.run(80, roster());
        String checksum =
                new Sha256().add(Files.readAllBytes(desk.out("gradebook.csv"))).hex();
        desk.write("out/uploads.sha256", checksum + "  gradebook.csv\n");
        Files.delete(desk.out(RecordedFolder.RECORD));

        assertThat(desk.run(90, roster())).contains("had no checksum");

        assertThat(desk.out("replaced/1/final.csv")).content().contains("80.0");
        assertThat(desk.out("replaced/1/gradebook.csv")).doesNotExist();
        assertThat(desk.out("uploads.sha256")).doesNotExist();
    }

    @Test
    void aFolderThatHasLostItsChecksumsIsRegraded() throws IOException {
        desk.run(80, roster());
        Files.delete(desk.out(RecordedFolder.RECORD));

        desk.run(90, roster());

        assertThat(desk.out("gradebook.csv")).content().contains("90.0");
        assertThat(desk.out("replaced/1/gradebook.csv")).content().contains("80.0");
    }

    @Test
    void aTableThatIsSavedOverTheMarksIsNotReplaced() {
        desk.run(80);
        Path table = desk.write("out/final.csv", "Emmy_7,5,appeal");

        assertThatThrownBy(() -> desk.run(80, "--adjust=" + table)).hasMessageContaining("would replace " + table);
    }

    @Test
    void aHuntIsNoFolderForABatch() {
        desk.write("out/private/bugs.csv", "learner,folder,bug,rule,title\n");

        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining("has a hunt: name another folder with --out");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aNewFolderIsClosedAndAnExistingOneKeepsItsPermissions() throws IOException {
        desk.run(80);
        assertThat(Files.getPosixFilePermissions(desk.out(""))).isEqualTo(PosixFilePermissions.fromString("rwx------"));

        Set<PosixFilePermission> shared = PosixFilePermissions.fromString("rwxr-x---");
        Files.setPosixFilePermissions(desk.out(""), shared);
        desk.run(80);
        assertThat(Files.getPosixFilePermissions(desk.out(""))).isEqualTo(shared);
    }

    @Test
    void aRegradeNeedsTheSameHiddenSeedUntilThatIsForgotten() {
        Optional<Seed> first = Optional.of(new Seed(1, Optional.of("00000000000000a1")));
        Optional<Seed> second = Optional.of(new Seed(2, Optional.of("00000000000000b2")));
        keepSeed(first);

        for (Optional<Seed> other : List.of(Optional.<Seed>empty(), Optional.of(Seed.of(7)), second)) {
            assertThatThrownBy(() -> keepSeed(other)).hasMessageContainingAll("--hidden-seed", "--forget hidden-seed");
        }
        assertThat(keepSeed(first)).isEqualTo(first);
        assertThat(keepSeed(second, "hidden-seed")).isEqualTo(second);
        assertThat(keepSeed(Optional.empty(), "hidden-seed")).isEmpty();
        assertThat(keepSeed(Optional.empty())).isEmpty();
    }

    @Test
    void aFolderThatKnowsNoFingerprintTakesAnyHiddenSeed() {
        desk.write("out/terms/seed.txt", "hidden\n");
        Optional<Seed> seed = Optional.of(new Seed(1, Optional.of("00000000000000a1")));

        assertThatThrownBy(() -> keepSeed(Optional.empty())).isInstanceOf(UsageError.class);
        assertThat(keepSeed(seed)).isEqualTo(seed);
    }

    private Optional<Seed> keepSeed(Optional<Seed> given, String... forgotten) {
        KeptOptions kept = new KeptOptions(
                new ResultsFolder(new RecordedFolder(desk.out(""), new Backups()), MarkingScheme.Work.CODE),
                Labs.of("versions"),
                notice -> {});
        Stream.of(forgotten).forEach(kept::forget);
        Optional<Seed> seed = kept.seed(given);
        kept.save();
        return seed;
    }

    private String roster() {
        return desk.table("roster", "Name,ID~Emmy,7");
    }
}
