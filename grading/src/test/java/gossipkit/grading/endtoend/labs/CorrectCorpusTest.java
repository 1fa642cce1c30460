package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Correct classes in the styles of students, model-written without knowledge of the allow-list. */
@Tag("ci")
class CorrectCorpusTest {

    private static final Path FOLDER = Path.of("src/test/resources/correct");

    private final Subjects subjects = new Subjects();

    static List<Path> submissions() throws IOException {
        try (Stream<Path> found = Files.walk(FOLDER, 2)) {
            return found.filter(path -> FOLDER.relativize(path).getNameCount() == 2)
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("submissions")
    @Tag("weekly")
    void itPassesTheGateAndItsFirstTask(Path submission) throws Ungradable {
        try (LoadedSubject subject = subjects.load(new Subjects().find(submission.toString()))) {
            Lab lab = subject.lab();

            GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.of(lab.items().get(0)));

            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(report.items().get(0).checks()).isNotEmpty().allMatch(CheckReport::passed);
        }
    }
}
