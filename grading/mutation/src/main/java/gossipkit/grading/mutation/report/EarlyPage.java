package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.text.MarkdownText;
import java.util.List;
import java.util.Map;

/** A placeholder page with each lab's score and findings so far, shown until the kill matrix is complete. */
public record EarlyPage(Map<Lab, List<String>> findings) {

    public static final String NOTICE = "This report is incomplete: it has scores, but no kill matrix yet."
            + " The command replaces it when it ends. If you have stopped the command, run it again."
            + " Any JSON files and mutation-report.html beside it are from an earlier report.";

    public Page page() {
        return Page.of(MutationPhrases.TITLE + " (incomplete) - Gossip Kit");
    }

    String html() {
        return Templates.fill("mutation/early.jte", this);
    }

    String markdown() {
        StringBuilder text = new StringBuilder("# " + MutationPhrases.TITLE + "\n\n" + NOTICE + "\n");
        findings.forEach((lab, lines) -> text.append("\n## " + lab + "\n\n")
                .append(InstructorMarkdown.list(
                        lines.stream().map(MarkdownText::escape).toList())));
        return text.toString();
    }
}
