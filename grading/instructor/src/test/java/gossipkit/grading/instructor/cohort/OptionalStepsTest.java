package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.marking.Schemes;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.report.marking.MarkingScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OptionalStepsTest {

    @Test
    void aFailureBecomesANotice(@TempDir Path folder, @TempDir Path out) throws IOException {
        Files.writeString(folder.resolve("ada.java"), "class Ada {}");
        Submissions found = Submissions.in(folder, out);
        Gradebook gradebook = new Gradebook(
                Roster.of(found.all()),
                Optional.empty(),
                found.all(),
                found.download(),
                Schemes.plain(MarkingScheme.Work.CODE));
        gradebook.withhold("ada", "not graded");

        assertThat(new OptionalSteps(gradebook).attempt("count", () -> Integer.parseInt("many")))
                .isEmpty();

        assertThat(gradebook.summary(folder)).containsIgnoringWhitespaces("could not count", "many");
    }
}
