package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.cli.BootstrapSpecimens;
import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoutCommandTest {

    private static final CheckCatalogue CHECKS = Swim.checks(BootstrapSpecimens.class);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void theStarterIsHandedOutInOneCommit() {
        // A stand-in would not do: after an edit of the lab, the command also grades the reference.
        assertThat(handOutWith(Equipment.ofKit())).as(err.toString()).isZero();
        assertThat(out.toString()).matches("handout: \\S+, \\d+ files\ncommit: [0-9a-f]{40}\n");
        assertThat(folder.resolve("course/exercise/swim/README.md")).exists();
        assertThat(folder.resolve("course/README.md"))
                .content()
                .contains(
                        "Start with [the first page](exercise/swim/README.md)", "[the guide](exercise/swim/GUIDE.md)");
    }

    @Test
    void whoeverHasSolvedTheExerciseInThisKitDoesNotHandOutTheSolution() {
        assertThat(handOut(exercise -> Specimen.idle())).isEqualTo(2);
        assertThat(err.toString())
                .startsWith("kit: no handout written: exercise is not the unchanged starter")
                .endsWith("it gets 5.0 points\n");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void whoeverHasBegunToDoesNotEither() {
        assertThat(handOut(exercise -> {
                    throw new Ungradable(Verdict.NOT_COMPILED, "exercise", "';' expected");
                }))
                .isEqualTo(2);
        assertThat(err.toString()).endsWith("Restore the starter first: ';' expected\n");
    }

    private int handOut(SubjectLoader subjects) {
        return handOutWith(new Equipment(
                new Subjects(), subjects, () -> null, lab -> CHECKS, SuiteSettings.explaining(), List::of));
    }

    private int handOutWith(Equipment equipment) {
        return Kit.commandLine(equipment)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute("handout", folder.resolve("course").toString());
    }
}
