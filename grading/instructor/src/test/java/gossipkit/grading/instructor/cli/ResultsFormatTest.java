package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Results folders that other releases have written to, before or after this kit. */
class ResultsFormatTest {

    @TempDir
    private Path folder;

    private MarksDesk desk;

    @BeforeEach
    void open() {
        desk = new MarksDesk(folder);
    }

    @Test
    void aNewFolderHasItsFormatBeforeAnyOtherRecord() {
        desk.writeRecord("terms/lab.txt" + OutputFolder.UNFINISHED + "/in-the-way", "");

        assertThatThrownBy(() -> desk.run(60)).hasMessageContaining("cannot write to");

        Schemas.assertValid(desk.out(ResultsFormat.FILE));
    }

    @Test
    void aRefusedRunLeavesAFolderWithoutResultsAsItIs() {
        desk.write("out/list.csv", "my own list\nEmmy");

        assertThatThrownBy(() -> desk.run(60, "--late-cost=-1")).hasMessageContaining("--late-cost must be");

        assertThat(desk.out("").toFile().list()).containsOnly("list.csv");
    }

    @Test
    void aNewerFormatIsRefusedAndItsFolderStaysAsItIs() throws IOException {
        desk.write("out/" + ResultsFormat.FILE, "{\"format\": 14, \"more\": true}");

        assertThatThrownBy(() -> desk.run(60))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("newer release (format 14; this kit reads up to 13): use that release");
        assertThat(dealHunt().ending(2)).contains("newer release");
        assertThat(desk.out("").toFile().list()).containsOnly(ResultsFormat.FILE);
    }

    @Test
    void aColumnThatFormat12IgnoredStaysANote() {
        desk.run(80, desk.table("adjust", "name,points,reason~Emmy,-5,style"));
        desk.write("out/" + ResultsFormat.FILE, "{\"format\": 12}");
        String table = "name,points,reason,submission\nEmmy,-5,style,the second try\n";
        List.of("adjust.csv", "out/terms/adjust.csv").forEach(file -> desk.write(file, table));

        assertThat(desk.run(80)).contains("\"submission\" stays a note", "differ from the last run: 0");
        assertThat(desk.out(ResultsFormat.FILE)).content().contains("13");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"format\": \"12\"}", "{\"format\": 0}", "{\"for"})
    void aDamagedFormatStopsTheRun(String text) {
        desk.write("out/" + ResultsFormat.FILE, text);

        assertThatThrownBy(() -> desk.run(60))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(ResultsFormat.FILE + " is damaged");
    }

    @Test
    void aHuntHasItsFormatOnceItIsDealt() throws IOException {
        dealHunt().ending(0);

        Schemas.assertValid(desk.out(ResultsFormat.FILE));
    }

    @Test
    void noMigrationRunsBesideAnotherBatch() {
        gradeWithRelease120("80.0", "8.00");
        BatchLock other = new BatchLock(desk.out(""));

        try (other) {
            assertThatThrownBy(() -> desk.run(60)).hasMessageContaining("another batch is writing");
        }

        assertThat(desk.out("marks.json")).doesNotExist();
    }

    @Test
    void theMarksThatAnOlderKitHasExportedSinceAreComparedAndReplaced() {
        desk.run(60, moodle("", ""));
        gradeWithRelease120("80.0", "8.00");

        assertThat(desk.run(90, moodle("8.00", "old remark")))
                .contains("Emmy: 80.0 passed -> 90.0 passed", "the upload changes Emmy: 8.00 -> 9.00");
        assertThat(desk.out("moodle/marks.csv")).content().doesNotContain("old remark");
    }

    @Test
    void thisKitsExportIsStillKnownIfThatOfAnOlderKitWasNotUploaded() {
        desk.run(60, moodle("", ""));
        gradeWithRelease120("80.0", "8.00");

        assertThat(desk.run(90, moodle("6.00", "scored 60"))).contains("the upload changes Emmy: 6.00 -> 9.00");
    }

    @Test
    void aMarkByHandStaysTheInstructorsAfterAnOlderKitHasAgreed() {
        desk.run(80, moodle("8.00", ""));
        gradeWithRelease120("80.0", "8.00");

        assertThat(desk.run(90, moodle("8.00", ""))).contains("not written for Emmy");
    }

    @Test
    void aFolderThatWasOnlyMigratedFollowsTheNextRunOfItsOldKit() {
        gradeWithRelease120("70.0", "7.00");
        assertThatThrownBy(() -> desk.run(60, "--late-cost=-1")).hasMessageContaining("--late-cost must be");
        assertThat(desk.out(ResultsFormat.FILE)).exists();
        gradeWithRelease120("80.0", "8.00");

        assertThat(desk.run(90, moodle("8.00", "old remark")))
                .contains("Emmy: 80.0 passed -> 90.0 passed", "the upload changes Emmy: 8.00 -> 9.00");
    }

    @Test
    void anOldFolderIsForItsOwnLab() {
        gradeWithRelease120("80.0", "8.00");
        desk.lab("sets");

        assertThatThrownBy(() -> desk.run(90)).hasMessageContaining("has the results of the lab versions, not of sets");

        assertThat(desk.out("").toFile().list()).containsOnly("class.json", "final.csv", "gradebook.csv");
    }

    /** The first argument is how many files an interrupted migration has moved. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aFolderThatTwoLabsSharedOpensForTheOneWhoseMarksItHas(int moved) throws IOException {
        desk.run(80, desk.table("adjust", "Emmy_7,5,appeal"));
        Files.delete(desk.out(ResultsFormat.FILE));
        Files.move(desk.out("terms"), folder.resolve("second"));
        desk.write("out/terms/" + (moved < 1 ? "" : "seal/") + "adjust.csv", "Emmy_7,-30,copied");
        desk.write("out/terms/" + (moved < 2 ? "" : "seal/") + "lab.txt", "seal\n");
        Files.move(folder.resolve("second"), desk.out("terms/versions"));
        if (moved == 3) {
            Files.move(desk.out("terms/versions/adjust.csv"), desk.out("terms/adjust.csv"));
        }

        desk.lab("seal");
        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining("has the results of the lab versions");
        desk.lab("versions");

        assertThat(desk.run(80)).contains("marks that differ from the last run: 0");
        assertThat(desk.out("final.csv")).content().contains(",80.0,85.0,");
        assertThat(desk.out("terms/seal/adjust.csv")).hasContent("Emmy_7,-30,copied");
    }

    @Test
    void aKeptShowHiddenIsDropped() {
        desk.run(80);
        desk.write("out/terms/show-hidden.txt", "true\n");

        desk.run(80);

        assertThat(desk.out("terms/show-hidden.txt")).doesNotExist();
    }

    @Test
    void aHiddenSeedAndAnonymityAreKeptUntilTheyAreDropped() {
        gradeWithRelease120("80.0", "8.00");
        desk.write("out/class.json", "{\"kit\": \"1.2.0\", \"schema\": 1, \"seed\": null, \"anonymous\": true}");
        assertThatThrownBy(() -> desk.run(60, "--late-cost=-1")).hasMessageContaining("--late-cost must be");
        assertThat(desk.out("terms/seed.txt")).hasContent("hidden");
        assertThat(desk.out("terms/anonymous.txt")).hasContent("true");

        desk.run(80, "--forget=hidden-seed,anonymous");

        assertThat(desk.out("terms").toFile().list()).containsOnly(RecordedFolder.RECORD, "lab.txt", "notes.txt");
    }

    @Test
    void aDeletedRecordOfExportsGivesWayToTheLastExport() throws IOException {
        desk.run(60, desk.table("roster", "Name,Lab 1,Room~Emmy,,A"), "--column=Lab 1");
        Files.delete(desk.out("exports.json"));

        assertThat(desk.run(90, desk.table("roster", "Name,Lab 1,Room~Emmy,60.0,A")))
                .contains("the upload changes Emmy: 60.0 -> 90.0");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, Zoë Weiß", "UTF-16BE, Zoë Weiß", "windows-1250, Łukasz Wałęsa", "windows-1251, Олег Кузнецов"
    })
    void aKeptTableKeepsTheLettersThatItsReleaseRead(Charset charset, String name) throws IOException {
        String roster = desk.table("roster", "Name,ID~Emmy,7~" + name + ",8");
        String adjust = "name,mark,reason\n" + name + ",65,oral\n";
        desk.run(60, roster, desk.table("adjust", adjust));
        Files.writeString(desk.out("terms/adjust.csv"), adjust, charset);
        Files.delete(desk.out(ResultsFormat.FILE));

        desk.run(60, roster);

        assertThat(desk.out("terms/adjust.csv")).content(StandardCharsets.UTF_8).isEqualTo(adjust);
        assertThat(desk.out("final.csv")).content().contains("65.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"roster", "adjust"})
    void aNameThatAGuessedCodePageMakesUnknownStopsTheRun(String guessed) throws IOException {
        String roster = desk.table("roster", "Name,ID~Emmy,7~Олег Кузнецов,8");
        String adjust = desk.table("adjust", "name,points,reason~Олег Кузнецов,-30,copied");
        Path file = folder.resolve(guessed + ".csv");
        Files.writeString(file, Files.readString(file), Charset.forName("KOI8-R"));

        assertThatThrownBy(() -> desk.run(60, roster, adjust))
                .hasMessageContaining("is nobody in this cohort, perhaps because " + file + " is not UTF-8");
    }

    /** That release replaces the tables, and knows no record. */
    private void gradeWithRelease120(String mark, String cell) {
        desk.write("out/class.json", "{\"kit\": \"1.2.0\", \"exercise\": \"versions\", \"seed\": 1}");
        desk.write(
                "out/final.csv",
                "learner,submission,score,final,passed,remark\nEmmy,Emmy_7,%s,%s,true,old remark"
                        .formatted(mark, mark));
        desk.write(
                "out/gradebook.csv", "Identifier,Full name,Grade,Maximum grade\nParticipant 7,Emmy," + cell + ",10.00");
    }

    private String moodle(String cell, String comment) {
        return desk.table(
                "roster",
                "Identifier|Full name|Grade|Maximum grade|Feedback comments~Participant 7|Emmy|%s|10.00|%s"
                        .formatted(cell, comment));
    }

    private KitRun dealHunt() throws IOException {
        Path seed = Files.writeString(Files.createTempFile(folder, "seed", null), "a secret that is long enough");
        return KitRun.of("hunt", desk.out(""), "--lab=sets", desk.table("roster", "Name~Emmy"), "--hidden-seed", seed);
    }
}
