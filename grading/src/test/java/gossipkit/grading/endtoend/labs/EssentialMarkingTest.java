package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The grades of a course that sets {@code rules: false}. */
@Tag("ci")
class EssentialMarkingTest {

    /** A model wrote this solution from the first page of the instructions, the starter and the Javadoc alone. */
    private static final String FIRST_PAGE = "src/test/resources/first-page";

    private static final Lab SHORT_LAB = CourseLabs.of("swim", "rules: false");

    private static GradeReport grade(Lab lab, String subject) throws Ungradable {
        Subjects subjects = new Subjects();
        SubjectSources found = subjects.find(subject);
        try (LoadedSubject loaded = subjects.load(new SubjectSources(found.name(), lab, found.files()))) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly()).grade(loaded, 1, Optional.empty());
        }
    }

    @Test
    @Tag("weekly")
    void theFirstPageIsEnoughToPassAndEarnsAllPointsWithoutRules() throws Ungradable {
        GradeReport byRules = grade(Labs.of("swim"), FIRST_PAGE);
        GradeReport byTasks = grade(SHORT_LAB, FIRST_PAGE);

        assertThat(byRules.passed()).isTrue();
        assertThat(Result.advice(byRules)).isEmpty();
        assertThat(Result.of(byTasks)).isEqualTo("passed: 100.0 of 100");
        assertThat(Result.next(byTasks)).isEmpty();
        assertThat(byTasks.items()).allMatch(ItemReport::isFull);
        assertThat(Rubric.scoredAnew(byTasks).items()).isEqualTo(byTasks.items());
        assertThat(TextReport.onTerminal(byTasks, Paint.PLAIN, "swim", 1, CheckCatalogue.of(SHORT_LAB)))
                .containsOnlyOnce("broken rules cost no points")
                .doesNotContain("FAILED");
    }

    @ParameterizedTest
    @Tag("weekly")
    @ValueSource(strings = {"no-indirect-probe", "unbounded-fanout"})
    void aClassicMistakePreventsThePassAndIsNoAdvice(String mutant) throws Ungradable {
        GradeReport report = grade(SHORT_LAB, "mutant:" + mutant);

        assertThat(report.passed()).isFalse();
        assertThat(report.diagnosis().firstFailure()).isPresent();
        assertThat(report.items()).allSatisfy(task -> {
            boolean earned =
                    task.checks().stream().filter(CheckReport::essential).allMatch(CheckReport::passed);
            assertThat(task.points().tenths())
                    .isEqualTo(earned ? 10 * task.item().points().intValueExact() : 0);
            assertThat(task.checks())
                    .filteredOn(CheckReport::showsClassicMistake)
                    .noneMatch(task::isAdvice);
        });
    }

    @Test
    void aTaskThatIsDoneSaysThatItsAdviceMayBreakAGuarantee() throws Ungradable {
        Subjects subjects = new Subjects();
        SortedMap<String, String> files =
                new TreeMap<>(subjects.find(FIRST_PAGE).files());
        files.replaceAll((name, text) -> text.replace("relayPing(from, request, actions);", ""));

        try (LoadedSubject noRelay = subjects.load(new SubjectSources("ada", SHORT_LAB, files))) {
            GradeReport report = new Grader(CheckCatalogue.of(SHORT_LAB), SuiteSettings.outcomesOnly())
                    .grade(noRelay, 1, SHORT_LAB.item("ping_ack"));

            assertThat(Result.isSuccess(report)).isTrue();
            assertThat(Result.advice(report).orElseThrow()).endsWith("but may break a guarantee");
        }
    }

    static List<String> labs() {
        return Labs.namesOfKit();
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void theStarterOfEachLabEarnsNothing(String lab) throws Ungradable {
        GradeReport report = grade(CourseLabs.of(lab, "rules: false"), lab);

        assertThat(report.score()).hasToString("0.0");
        assertThat(Result.advice(report)).isEmpty();
    }
}
