package gossipkit.grading.mutation.report;

import gossipkit.grading.report.text.MarkdownText;
import java.util.List;

/** Writes the mutation report's top-level {@code report.md}: a table of all labs, one lab in full, the rest folded. */
final class CourseMarkdown {

    private CourseMarkdown() {}

    static String of(List<InstructorReport> reports, InstructorReport main) {
        if (reports.size() == 1) {
            return InstructorMarkdown.of(main);
        }
        StringBuilder text =
                new StringBuilder("# " + MutationPhrases.TITLE + "\n\n" + InstructorMarkdown.headline(reports));
        text.append("""
                | lab | written mutants killed | PIT, reference | PIT, variants | open survivors | rules without a check \
                | since the last report | %s | %s |
                |---|---|---|---|---|---|---|---|---|
                """.formatted(MatrixText.NAMES_RULE, MutationPhrases.FINDS_LINE));
        reports.forEach(report -> text.append(row(report)));
        List<String> changes = reports.stream()
                .flatMap(report -> report.changes().orElse(List.of()).stream().map(one -> report.lab() + ": " + one))
                .toList();
        if (!changes.isEmpty()) {
            text.append("\nSince the last report:\n\n").append(InstructorMarkdown.list(changes, MarkdownText::escape));
        }
        text.append("\nEach lab's section says which results were run now, and how to run the others again.\n\n");
        text.append(InstructorMarkdown.of(main));
        for (InstructorReport report : reports) {
            if (!report.lab().equals(main.lab())) {
                text.append("\n<details><summary>")
                        .append(report.lab())
                        .append("</summary>\n\n")
                        .append(InstructorMarkdown.of(report))
                        .append("\n</details>\n");
            }
        }
        return text.toString();
    }

    private static String row(InstructorReport report) {
        if (!report.matrix().hasScore()) {
            return MarkdownText.row(report.lab().id(), "no score");
        }
        return MarkdownText.row(
                report.lab().id(),
                report.matrix().scoreText(),
                report.pit().reference().text(),
                report.pit().variantsText(),
                report.openSurvivorsText(),
                report.unguardedText(),
                report.changesText(),
                report.matrix().firstFailures(),
                report.matrix().suspects());
    }
}
