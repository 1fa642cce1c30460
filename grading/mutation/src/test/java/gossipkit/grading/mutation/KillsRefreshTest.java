package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class KillsRefreshTest {

    private static final KitFolder KIT = KitFolder.find();
    private static final List<KnownMutant> MUTANTS = new KnownMutants(KIT).list();
    private static final String NEW = "leave-keeps-the-incarnation";

    @TempDir
    Path folder;

    private KillsRefresh.Result refresh(Path table) {
        Grader grader = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly());
        MutantRun run = new MutantRun(new Subjects(KIT), grader, 1, 1);
        return KillsRefresh.run(table, MUTANTS, run, Progress.NONE);
    }

    @Test
    void nothingIsWrittenWhereEachMutantHasItsLine() throws IOException {
        Path table = Files.copy(KIT.kills(), folder.resolve("kills.txt"));

        assertThat(refresh(table).changes()).isEmpty();
        assertThat(Files.readString(table)).isEqualTo(Files.readString(KIT.kills()));
    }

    @Test
    void newMutantsGetALineAndThoseGoneLoseTheirsAndTheRestStays() throws IOException {
        String before = Files.readString(KIT.kills()).replaceAll("no-suspect-state \\d+", "no-suspect-state 99");
        assertThat(before).contains("\n" + NEW + " 1\n").contains("99");
        Path table = folder.resolve("kills.txt");
        Files.writeString(table, before.replace(NEW + " 1\n", "") + "zero-gone 4\n");

        KillsRefresh.Result result = refresh(table);

        // The count changes with the checks.
        assertThat(result.changes()).hasSize(2).startsWith("- zero-gone");
        String line = result.changes().get(1).substring("+ ".length());
        assertThat(line).matches(NEW + " [1-9]\\d*");
        assertThat(result.refused()).isEmpty();
        assertThat(Files.readString(table)).isEqualTo(before.replace(NEW + " 1\n", line + "\n"));
    }
}
