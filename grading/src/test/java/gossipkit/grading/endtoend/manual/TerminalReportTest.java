package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import gossipkit.grading.watch.LineWrap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a grade leaves on a terminal of 80 columns and 24 rows. */
@Tag("slow")
@Tag("long")
class TerminalReportTest {

    private static final int COLUMNS = 80;
    private static final int ROWS_ABOVE_PROMPT = 23;
    private static final Lab SWIM = Labs.of("swim");
    private static final CheckCatalogue CHECKS = CheckCatalogue.of(SWIM);

    private final Subjects subjects = new Subjects();

    static Stream<String> mutants() {
        return KnownMutants.of(SWIM, new Subjects().mutants().list()).stream().map(KnownMutant::argument);
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("weekly")
    void theLastRowsOfEachMutantAreEnoughToActOn(String mutant) throws Ungradable {
        GradeReport report = grade(subjects.load(mutant));
        List<String> labels = new ArrayList<>(List.of("    found ", "    hint ", "  Next: ", "  score "));
        report.diagnosis().firstFailure().ifPresent(first -> {
            first.rule().ifPresent(rule -> labels.addAll(List.of("    rule " + rule, "    expected ")));
            first.first().replay().ifPresent(token -> labels.add("    replay "));
        });

        if (report.unmetGuarantees().stream().anyMatch(CheckReport::breaksGuarantee)) {
            labels.add("roken guarantee: ");
        }
        LostPointsTest.assertExplained(report);
        for (int hints : List.of(1, 3)) {
            String screen = screen(report, hints);
            List<String> rows =
                    screen.replaceAll("(.{80})(?=.)", "$1\n").lines().toList();

            assertThat(screen.lines())
                    .allMatch(line -> line.length() <= COLUMNS || line.matches(".*kit replay \\S+ swim"));
            assertThat(String.join("\n", rows.subList(rows.size() - ROWS_ABOVE_PROMPT, rows.size())))
                    .contains(labels);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"mutant:no-indirect-probe", "mutant:unbounded-piggyback", "mutant:a-newcomer-shifts-the-turn"})
    void theLastRowsOfASampleAreEnoughToActOn(String mutant) throws Ungradable {
        theLastRowsOfEachMutantAreEnoughToActOn(mutant);
    }

    @Test
    void aCrashInTheFirstClassDoesNotBringUpTheUntouchedBonus() throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.starter(SWIM).sources().files());
        files.compute(SWIM.exercise().file(), (name, text) -> text.replace("UnsupportedOperation", "IllegalState"));

        assertThat(screen(grade(subjects.load(new SubjectSources("ada", SWIM, files))), 1))
                .contains("IllegalStateException")
                .doesNotContain("bonus");
    }

    private static GradeReport grade(LoadedSubject subject) {
        try (subject) {
            return new Grader(CHECKS, SuiteSettings.explaining()).grade(subject, 1, Optional.empty());
        }
    }

    /** The screen of a local grade, whose replay commands have a check's id in place of a token. */
    private static String screen(GradeReport report, int hints) {
        Paint paint = Paint.PLAIN.within(COLUMNS);
        GradeReport local = report.withEachCheck(CheckReport::replayedByName);
        return LineWrap.exceptCommands(TextReport.onTerminal(local, paint, "swim", hints, CHECKS), paint);
    }
}
