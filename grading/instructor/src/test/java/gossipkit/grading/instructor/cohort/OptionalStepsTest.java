package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.reading.Schemes;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.report.marking.MarkingScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OptionalStepsTest {

    @Test
    void aFailureBecomesANotice(@TempDir Path folder, @TempDir Path out) throws IOException {
        Files.writeString(folder.resolve("ada.java"), "class Ada {}");
        Submissions found = Submissions.in(folder, out);
        Gradebook gradebook = Schemes.plainGradebook(found.download(), MarkingScheme.Work.CODE);
        gradebook.withhold("ada", "not graded");

        assertThat(new OptionalSteps(gradebook).attempt("count", () -> Integer.parseInt("many")))
                .isEmpty();

        assertThat(gradebook.export().summary(folder)).containsIgnoringWhitespaces("could not count", "many");
    }
}
