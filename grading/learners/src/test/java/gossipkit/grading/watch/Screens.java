package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the text of any grade must show. Tests of several modules ask this of the reports that they have anyway. */
public final class Screens {

    private static final int COLUMNS = 80;
    private static final int ROWS_ABOVE_PROMPT = 23;

    private Screens() {}

    /** The text explains each lost point and a missed pass. */
    public static void assertExplained(GradeReport report) {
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
            CheckReport shown = report.diagnosis().firstFailure().orElseThrow().first();
            // An essential check or a property of the first page precedes the symptom of a classic mistake.
            if (shown.showsClassicMistake()
                    || !shown.essential() && report.lab().marking() != Marking.PAGE) {
                assertThat(screen).containsOnlyOnce("\n    mistake ");
            }
        } else if (!report.passed()) {
            assertThat(headline).contains("the guarantee");
        }
        Matcher named = Pattern.compile("Task (\\d+)").matcher(headline);
        if (named.find()) {
            assertThat(screen).containsPattern("Next: (task|TODO) " + named.group(1) + "\\b");
        }
    }

    /** The last rows of a terminal of 80 columns and 24 rows are enough to act on a grade of swim. */
    public static void assertLastRowsSuffice(GradeReport report) {
        List<String> labels = new ArrayList<>(List.of("    found ", "    hint ", "  Next: ", "  score "));
        report.diagnosis().firstFailure().ifPresent(first -> {
            first.rule().ifPresent(rule -> labels.addAll(List.of("    rule " + rule, "    expected ")));
            first.first().replay().ifPresent(token -> labels.add("    replay "));
        });

        if (report.unmetGuarantees().stream().anyMatch(CheckReport::breaksGuarantee)) {
            labels.add("roken guarantee: ");
        }
        for (int hints : List.of(1, 3)) {
            String screen = onTerminal(report, hints);
            List<String> rows =
                    screen.replaceAll("(.{80})(?=.)", "$1\n").lines().toList();

            assertThat(screen.lines())
                    .allMatch(line -> line.length() <= COLUMNS || line.matches(".*kit replay \\S+ swim"));
            assertThat(String.join("\n", rows.subList(rows.size() - ROWS_ABOVE_PROMPT, rows.size())))
                    .contains(labels);
        }
    }

    /** The screen of a local grade, whose replay commands have a check's id in place of a token. */
    public static String onTerminal(GradeReport report, int hints) {
        Paint paint = Paint.PLAIN.within(COLUMNS);
        GradeReport local = report.withEachCheck(CheckReport::replayedByName);
        return LineWrap.exceptCommands(
                TextReport.onTerminal(local, paint, "swim", hints, CheckCatalogue.of(report.lab())), paint);
    }
}
