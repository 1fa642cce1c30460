package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No check needs a later task than its own. The proof is the reference as its author would have it after each task:
 * {@code mutants/stages} takes the last task away, then the one before it, and so on. {@code -Dlab=LAB} chooses a lab.
 */
@Tag("slow")
class StagesTest {

    private static final Pattern THROWN_TODO = Pattern.compile("UnsupportedOperationException\\(\"TODO (\\d+)[^\"]*\"");

    private static final Pattern STUB_WITH_RESULT = Pattern.compile(
            "(public [A-Z][^{;]*\\{\\s*(?://.*\\s*)*)throw new UnsupportedOperationException\\(\"TODO.*");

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

    @ParameterizedTest
    @MethodSource("stages")
    @Tag("exhaustive")
    @Tag("weekly")
    @Tag("by-lab")
    void nullFromALaterTaskCostsTheEarlierOnesNothing(Lab lab, int tasksDone) throws IOException, Ungradable {
        GradeReport report = gradeEdited(
                lab, tasksDone, source -> STUB_WITH_RESULT.matcher(source).replaceAll("$1return null;"));

        assertThat(ItemReport.failures(report.items().subList(0, tasksDone)))
                .map(StagesTest::told)
                .isEmpty();
    }

    private GradeReport gradeEdited(Lab lab, int tasksDone, UnaryOperator<String> edit) throws IOException, Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(EditedReference.afterTask(lab, tasksDone).files());
        files.replaceAll((file, source) -> edit.apply(source));
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(subjects.load(new SubjectSources("mine", lab, files)), 1, Optional.empty());
    }

    @ParameterizedTest
    @MethodSource("stages")
    @Tag("exhaustive")
    @Tag("weekly")
    @Tag("by-lab")
    void whatIsDoneHasFullPointsAndWhatIsNotWrittenBreaksNoRule(Lab lab, int tasksDone) throws IOException, Ungradable {
        GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(subjects.load(EditedReference.afterTask(lab, tasksDone)), tasksDone, Optional.empty());
        List<ItemReport> items = report.items();

        assertThat(ItemReport.failures(items.subList(0, tasksDone)))
                .map(StagesTest::told)
                .isEmpty();
        assertThat(report.failures())
                .filteredOn(check -> check.outcome() == Outcome.FAILED)
                .map(StagesTest::told)
                .noneMatch(text -> text.contains("UnsupportedOperationException"));
        assertThat(ItemReport.failures(items.subList(tasksDone + 1, items.size())))
                .as("classic mistakes in tasks that are not even the next one")
                .filteredOn(CheckReport::showsClassicMistake)
                .map(StagesTest::told)
                .isEmpty();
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
