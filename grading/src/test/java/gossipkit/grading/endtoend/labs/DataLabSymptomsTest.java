package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These mistakes also fail the checks of classic mistakes that they do not make. */
@Tag("ci")
class DataLabSymptomsTest {

    @ParameterizedTest
    @CsvSource({
        "last-writer-wins, A",
        "blind-write-overwrites, A",
        "number-from-the-client, A",
        "merge-is-a-union, A",
        "nothing-is-ever-replaced, ''",
        "the-dead-are-not-mentioned, ''"
    })
    void aClassThatDoesNotWorkIsToldOnlyOfTheMistakesThatItMakes(String mutant, String letters) throws Ungradable {
        try (LoadedSubject subject = new Subjects().load("mutant:" + mutant)) {
            GradeReport report = new Grader(CheckCatalogue.of(subject.lab()), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty());

            assertThat(report.classicMistakes().stream()
                            .map(ClassicMistake::letter)
                            .collect(Collectors.joining()))
                    .isEqualTo(letters);
            assertThat(report.unmetGuarantees()).isNotEmpty();
        }
    }
}
