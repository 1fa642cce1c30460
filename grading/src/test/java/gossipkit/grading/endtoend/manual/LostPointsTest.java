package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The screen explains each lost point and a missed pass. {@link StagesTest} asks the same of unfinished work. */
@Tag("slow")
class LostPointsTest {

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    static Stream<String> mutants() {
        List<KnownMutant> all = new Subjects().mutants().list();
        return labs().flatMap(lab -> KnownMutants.of(lab, all).stream()).map(KnownMutant::argument);
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("exhaustive")
    @Tag("weekly")
    @Tag("by-lab")
    void theScreenExplainsEachMutant(String mutant) throws Ungradable {
        try (LoadedSubject subject = new Subjects().load(mutant)) {
            assertExplained(new Grader(CheckCatalogue.of(subject.lab()), SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty()));
        }
    }

    static void assertExplained(GradeReport report) {
        String screen = TextReport.of(report, Paint.PLAIN, "mine", 1);
        for (ItemReport task : report.allItems()) {
            if (!task.isFull()) {
                assertThat(screen)
                        .containsPattern("(?m)^  " + task.item().id() + "\\.\\S+  [A-Z]|stops .* of tasks? .*\\b"
                                + task.item().task() + "\\b");
            }
        }
        assertThat(screen).doesNotContain("makes classic");
        String headline = screen.lines().findFirst().orElseThrow();
        if (!report.hasEnoughPoints()) {
            assertThat(headline).matches("not passed: [\\d.]+ of 100\\. Task \\d+ is next");
            assertThat(screen).contains("too few points");
        } else if (!report.classicMistakes().isEmpty()) {
            assertThat(report.classicMistakes()).allMatch(mistake -> headline.contains(mistake.name()));
            assertThat(screen).containsOnlyOnce("\n    mistake ");
        } else if (!report.passed()) {
            assertThat(headline).contains("the guarantee");
        }
        Matcher named = Pattern.compile("Task (\\d+)").matcher(headline);
        if (named.find()) {
            assertThat(screen).containsPattern("Next: (task|TODO) " + named.group(1) + "\\b");
        }
    }
}
