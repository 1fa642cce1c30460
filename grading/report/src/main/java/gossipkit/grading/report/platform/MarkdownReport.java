package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.MarkdownText;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code report.md}, for the summary of a GitHub job: the items as a table, what there is to say of the whole, the
 * bonus if there is something in it, then the first failure, and the others folded. All that a submission says is in fenced code.
 */
final class MarkdownReport {

    /** Above 1,024 KiB, GitHub drops the whole summary; there may be others in the same job. */
    static final int BYTES_MAX = 900 * 1024;

    private static final int NOTE_BYTES_MAX = 300;
    private static final String FENCE = "```";
    private static final String NO_FENCE = "'''";

    private final GradeReport report;
    private final FailureText failures;
    private final StringBuilder text = new StringBuilder();

    private MarkdownReport(GradeReport report, FailureText failures) {
        this.report = report;
        this.failures = failures;
    }

    static String of(GradeReport report, ReplayCommands commands, int hintSteps) {
        MarkdownReport markdown = new MarkdownReport(report, new FailureText(commands, hintSteps));
        markdown.writeHead();
        markdown.text.append('\n').append(fenced(TextReport.summary(report, commands, hintSteps)));
        if (report.verdict() == Verdict.GRADED) {
            markdown.writeBonus();
            markdown.writeFailures();
        }
        return markdown.text.toString();
    }

    /** Code that cannot end early: no three backticks are left in it. */
    static String fenced(String code) {
        return FENCE + "text\n" + code.replace(FENCE, NO_FENCE).stripTrailing() + "\n" + FENCE + "\n";
    }

    private void writeHead() {
        boolean graded = report.verdict() == Verdict.GRADED;
        line("# " + MarkdownText.escape(Result.of(report)));
        ReportMark.line(report).ifPresent(mark -> line("\n**" + mark + "**"));
        NotGraded.apology(report.verdict()).ifPresent(apology -> line("\n" + apology));
        if (graded) {
            writeTable(report.items());
        }
    }

    private void writeBonus() {
        if (!report.bonusItems().isEmpty()) {
            line("\n## Bonus: " + report.bonus() + " of " + report.bonusMax());
            writeTable(report.bonusItems());
        }
    }

    private void writeTable(List<ItemReport> items) {
        line("\n| task | name | category | points | of | checks |");
        line("|---:|---|---|---:|---:|---|");
        items.forEach(this::writeRow);
    }

    private void writeRow(ItemReport item) {
        line("| " + item.item().task() + " | `" + item.item().id() + "` | "
                + item.item().category() + " | " + item.points() + " | "
                + item.item().points() + " | " + (item.remark().isEmpty() ? "all passed" : item.remark()) + " |");
    }

    private void writeFailures() {
        int taken = text.toString().getBytes(StandardCharsets.UTF_8).length;
        Room room = new Room(BYTES_MAX - NOTE_BYTES_MAX - taken);
        List<CheckReport> checks =
                FailureGroup.checksOf(Stream.of(report.diagnosis().groups(), FailureGroup.of(report.bonusItems()))
                        .filter(part -> report.verdict() == Verdict.GRADED)
                        .flatMap(List::stream)
                        .toList());
        int unfolded = report.diagnosis().firstFailure().isPresent() ? 1 : 0;
        if (unfolded > 0) {
            text.append(room.take("\n## First failure\n\n" + fenced(failures.full(checks.get(0)))));
        }
        if (checks.size() > unfolded) {
            line("\n<details><summary>Other failures" + (unfolded > 0 ? ", which may follow from the first: " : ": ")
                    + (checks.size() - unfolded) + "</summary>");
            checks.stream()
                    .skip(unfolded)
                    .forEach(check -> text.append(room.take("\n" + fenced(failures.full(check)))));
            line("\n</details>");
        }
        text.append(room.note());
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
