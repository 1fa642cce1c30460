package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.report.text.OpenTodos;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.watch.Screens;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No check needs a later task than its own. The proof is the reference as its author would have it after each task:
 * {@code mutants/stages} takes the last task away, then the one before it, and so on. {@code -Dlab=LAB} chooses a lab.
 */
class StagesTest {

    private static final Pattern THROWN_TODO = Pattern.compile("UnsupportedOperationException\\(\"TODO (\\d+)[^\"]*\"");

    private final Subjects subjects = new Subjects();

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    static Stream<Arguments> stages() {
        return labs().flatMap(lab ->
                IntStream.range(1, lab.exercise().items().size()).mapToObj(done -> Arguments.of(lab, done)));
    }

    @ParameterizedTest
    @MethodSource("stages")
    void whatIsNotDoneThrowsAsInTheStarter(Lab lab, int tasksDone) throws IOException, Ungradable {
        List<String> open = todos(subjects.starter(lab).sources())
                .filter(todo -> Integer.parseInt(todo.group(1)) > tasksDone)
                .map(MatchResult::group)
                .toList();

        assertThat(todos(EditedReference.afterTask(lab, tasksDone)).map(MatchResult::group))
                .containsAll(open);
    }

    /** Each stage of the flagship or of {@code -Dlab}, and the middle one of other labs. The forms take turns. */
    static List<Arguments> stagesInAForm() {
        List<Arguments> forms = new ArrayList<>();
        for (Lab lab : labs().toList()) {
            int tasks = lab.exercise().items().size();
            boolean whole = lab.equals(Labs.flagship()) || System.getProperty("lab") != null;
            for (int done = 1; done < tasks; done++) {
                if (whole || done == tasks / 2) {
                    forms.add(Arguments.of(lab, done, StubForm.values()[done % StubForm.values().length]));
                }
            }
        }
        return forms;
    }

    @ParameterizedTest
    @MethodSource("stagesInAForm")
    @Tag("weekly")
    void eachStageKeepsItsPointsAndLeadsToTheNextTask(Lab lab, int tasksDone, StubForm form)
            throws IOException, Ungradable {
        assertStage(lab, tasksDone, form);
    }

    @ParameterizedTest
    @CsvSource({"broadcast, 3, SHARED_THROW", "repair, 1, EMPTY", "versions, 2, EMPTY"})
    void aSampleKeepsItsPointsAndLeadsToTheNextTask(String lab, int tasksDone, StubForm form)
            throws IOException, Ungradable {
        assertStage(Labs.of(lab), tasksDone, form);
    }

    private void assertStage(Lab lab, int tasksDone, StubForm form) throws IOException, Ungradable {
        GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(
                        subjects.load(form.applyTo(EditedReference.afterTask(lab, tasksDone))),
                        tasksDone,
                        Optional.empty());
        assertThat(report.reason()).isEmpty();
        List<ItemReport> items = report.items();

        assertThat(ItemReport.failures(items.subList(0, tasksDone)))
                .map(StagesTest::told)
                .isEmpty();
        assertThat(report.failures())
                .filteredOn(check -> check.outcome() == Outcome.FAILED)
                .map(StagesTest::told)
                .noneMatch(text -> text.contains("UnsupportedOperationException"));
        Screens.assertExplained(report);
        // Some tasks need no new code, and have full points early.
        items.stream()
                .filter(task -> !task.isFull() && (report.passed() || !report.hasEnoughPoints()))
                .findFirst()
                .ifPresent(next -> assertThat(OpenTodos.text(report, Paint.PLAIN))
                        .containsPattern("Next: (task|TODO) " + next.item().task() + "\\b"));
        if (report.hasEnoughPoints() && report.classicMistakes().isEmpty()) {
            assertThat(report.unmetGuarantees()).map(StagesTest::told).isEmpty();
        }
    }

    private static String told(CheckReport check) {
        return check.id() + ": " + check.message().orElseThrow().text();
    }

    private static Stream<MatchResult> todos(SubjectSources sources) {
        return sources.base().files().values().stream()
                .flatMap(text -> THROWN_TODO.matcher(text).results());
    }
}
