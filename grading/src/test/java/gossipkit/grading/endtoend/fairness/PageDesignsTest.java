package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Result;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The first page of {@code swim} is enough. The designs of {@link FairnessTest} keep the detailed rules too. These know
 * only the page, and each stage of each has the points of its tasks, and passes from task 7 on.
 */
@Tag("ci")
class PageDesignsTest {

    private static final int TASKS_OF_A_PASS = 7;
    private static final Lab BY_PAGE = Swim.LAB.byPage().orElseThrow();
    private static final String FILE = "GossipProtocol.java";

    private static final List<String> DESIGNS = List.of(
            "keeps-news-of-the-forgotten",
            "news-in-all-messages suspects-at-once relays-briefly shuffles-rounds",
            "never-forgets oldest-first tick-ends-period tick-ends-suspicion",
            "only-stores-dead-strangers keeps-news-of-the-forgotten one-claim shuffles-rounds");

    static Stream<Arguments> stages() {
        return DESIGNS.stream()
                .flatMap(design -> IntStream.rangeClosed(1, 10).mapToObj(task -> arguments(design, task)));
    }

    /** It drops no claim yet, so the dead that it forgets come back as news. */
    @Test
    void sevenTasksPassAlthoughTheForgottenAreHeardOfAgain() throws Ungradable {
        assertThat(Result.of(grade(DESIGNS.getFirst(), TASKS_OF_A_PASS))).startsWith("passed");
    }

    @Test
    @Tag("weekly")
    void aDesignThatTheGuaranteesRefuseLosesPointsInTheFirstSevenTasks() throws Ungradable {
        GradeReport report = grade("one-claim", TASKS_OF_A_PASS);

        assertThat(Result.of(report)).startsWith("not passed").endsWith("Task 6 is next");
    }

    @ParameterizedTest(name = "{0}, up to task {1}")
    @MethodSource("stages")
    @Tag("weekly")
    void eachStageHasThePointsOfItsTasks(String design, int lastTask) throws Ungradable {
        GradeReport report = grade(design, lastTask);

        assertThat(ItemReport.failures(report.items().subList(0, lastTask)))
                .map(check -> check.id() + ": " + check.message().orElseThrow().text())
                .isEmpty();
        assertThat(report.passed()).as(Result.of(report)).isEqualTo(lastTask >= TASKS_OF_A_PASS);
    }

    private static GradeReport grade(String design, int lastTask) throws Ungradable {
        Subjects subjects = new Subjects();
        SortedMap<String, String> files =
                new TreeMap<>(subjects.find("src/test/resources/page-designs").files());
        String source = files.get(FILE);
        assertThat(source).contains("LAST_TASK = 10;", "CHOICES = \"\";");
        assertThat(design.split(" ")).allMatch(choice -> source.contains("chooses(\"" + choice + "\")"));
        files.put(
                FILE,
                source.replace("LAST_TASK = 10;", "LAST_TASK = " + lastTask + ";")
                        .replace("CHOICES = \"\";", "CHOICES = \"" + design + "\";"));
        try (LoadedSubject subject = subjects.load(new SubjectSources("design", BY_PAGE, files))) {
            return new Grader(CheckCatalogue.of(BY_PAGE), SuiteSettings.outcomesOnly())
                    .grade(subject, lastTask, Optional.empty());
        }
    }
}
