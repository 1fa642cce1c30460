package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A typo in an instructor's table stops a batch. A learner who has left does not. */
@Tag("ci")
class MisspeltNameTest {

    private static final String ROSTER =
            "Name,ID,Email\nAda Byron,abyron,ada@example.org\nJon Meier,jmeier,jon@example.org\n";

    @TempDir
    private Path folder;

    @BeforeEach
    void handIn() {
        OutputFolder.writeFile(folder.resolve("in/abyron/VersionedRegister.java"), "class VersionedRegister {");
    }

    @ParameterizedTest
    @CsvSource({"Ada Bryon, Ada Byron", "Biron Ada, Ada Byron", "abyrom, abyron", "ada@exmaple.org, ada@example.org"})
    void aNameThatIsCloseToALearnersStopsBeforeAnyMark(String typed, String meant) {
        assertThat(batch(ROSTER, typed).ending(2)).contains("did you mean " + meant + "?");
        assertThat(folder.resolve("in-grades/final.csv")).doesNotExist();
    }

    @Test
    void anyOtherNameOnlyWarns() {
        assertIgnored(batch(ROSTER, "eve@example.org"));
        assertIgnored(batch(ROSTER + "Li Wei,s1001,\nOla Berg,s1002,\n", "s1003"));
    }

    @Test
    void aLearnerWhoHasLeftOnlyWarnsInAllLaterRuns() throws IOException {
        batch(ROSTER + "Jan Meier,jan7,jan@example.org\n", "Jan Meier").ending(0);

        assertIgnored(batch(ROSTER, "Jan Meier"));
        assertIgnored(batch(ROSTER, "Jan Meier"));
        // Earlier releases did not write this file.
        Files.delete(folder.resolve("in-grades/terms/fitted-names.txt"));
        assertIgnored(batch(ROSTER, "Jan Meier"));
        batch(ROSTER, "Jon Maier").ending(2);
    }

    private static void assertIgnored(KitRun run) {
        run.ending(0);
        assertThat(run.err()).contains("the line is ignored");
    }

    private KitRun batch(String roster, String adjusted) {
        OutputFolder.writeFile(folder.resolve("roster.csv"), roster);
        OutputFolder.writeFile(folder.resolve("adjust.csv"), "name,points,reason\n" + adjusted + ",2,helped\n");
        return KitRun.of(
                "batch",
                folder.resolve("in"),
                "--lab=versions",
                "--no-mutants",
                "--isolation=none",
                "--roster=" + folder.resolve("roster.csv"),
                "--adjust=" + folder.resolve("adjust.csv"));
    }
}
