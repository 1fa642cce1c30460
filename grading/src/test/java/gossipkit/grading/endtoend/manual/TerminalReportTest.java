package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.watch.Screens;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a grade leaves on a terminal of 80 columns and 24 rows. */
@Tag("ci")
class TerminalReportTest {

    private static final Lab SWIM = Labs.of("swim");
    private static final CheckCatalogue CHECKS = CheckCatalogue.of(SWIM);

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @ValueSource(
            strings = {"mutant:no-indirect-probe", "mutant:unbounded-piggyback", "mutant:a-newcomer-shifts-the-turn"})
    @Tag("weekly")
    void theLastRowsOfASampleAreEnoughToActOn(String mutant) throws Ungradable {
        GradeReport report = grade(subjects.load(mutant));

        Screens.assertExplained(report);
        Screens.assertLastRowsSuffice(report);
    }

    @Test
    void aCrashInTheFirstClassDoesNotBringUpTheUntouchedBonus() throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.starter(SWIM).sources().files());
        files.compute(SWIM.exercise().file(), (name, text) -> text.replace("UnsupportedOperation", "IllegalState"));

        assertThat(Screens.onTerminal(grade(subjects.load(new SubjectSources("ada", SWIM, files))), 1))
                .contains("IllegalStateException")
                .doesNotContain("bonus");
    }

    private static GradeReport grade(LoadedSubject subject) {
        try (subject) {
            return new Grader(CHECKS, SuiteSettings.explaining()).grade(subject, 1, Optional.empty());
        }
    }
}
