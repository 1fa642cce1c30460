package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code rules: page}, the messages that the checks themselves throw do not come from the detailed rules. */
@Tag("ci")
class PageFailuresTest {

    private static final Lab BY_PAGE = CourseLabs.of("swim", "rules: page");
    private static final String RULE = "\\b[DGJKLMPRSTV]\\d\\b";

    private final Subjects subjects = new Subjects();

    private GradeReport grade(SubjectSources code) throws Ungradable {
        try (LoadedSubject loaded =
                subjects.load(new SubjectSources("ada", BY_PAGE, code.base().files()))) {
            return new Grader(CheckCatalogue.of(BY_PAGE), SuiteSettings.explaining())
                    .grade(loaded, 1, Optional.empty());
        }
    }

    private static void assertOnlyQuotesThePage(GradeReport report) {
        assertThat(report.failures()).isNotEmpty();
        assertThat(TextReport.withAllFailures(report, Paint.PLAIN, "ada", 3)).doesNotContainPattern(RULE);
        assertThat(ReportFiles.of(report, "ada", 3).get("report.json")).doesNotContainPattern(RULE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../mutants/trivial/swim/do-nothing", "mutant:no-incarnation-bump"})
    void noReportCitesARule(String subject) throws Ungradable {
        assertOnlyQuotesThePage(grade(subjects.find(subject)));
    }

    @Test
    void anEssentialCheckTellsItsOwnOutcomeAndNotWhatTheModelDemands() throws IOException, Ungradable {
        GradeReport report = grade(EditedReference.afterTask(BY_PAGE, 6));

        assertOnlyQuotesThePage(report);
        assertThat(report.items().get(6).failedEssential().flatMap(CheckReport::message))
                .hasValueSatisfying(message -> assertThat(message.text()).contains("after the time to refute"));
    }
}
