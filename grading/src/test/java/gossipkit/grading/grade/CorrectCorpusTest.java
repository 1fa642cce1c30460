package gossipkit.grading.grade;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.Verdict;
import gossipkit.grading.check.CheckCatalogue;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.report.CheckReport;
import gossipkit.grading.report.GradeReport;
import gossipkit.grading.subject.LoadedSubject;
import gossipkit.grading.subject.Subjects;
import gossipkit.grading.subject.Ungradable;
import gossipkit.grading.suite.SuiteSettings;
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
@Tag("exhaustive")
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
    void itPassesTheGateAndItsFirstTask(Path submission) throws Ungradable {
        try (LoadedSubject subject = subjects.load(submission.toString())) {
            Lab lab = subject.lab();

            GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.of(lab.items().get(0)));

            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(report.items().get(0).checks()).isNotEmpty().allMatch(CheckReport::passed);
        }
    }
}
