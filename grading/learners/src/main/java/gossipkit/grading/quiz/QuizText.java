package gossipkit.grading.quiz;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.report.text.Labelled;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code kit quiz} prints. */
public final class QuizText {

    private static final String EMPHASIS = "[*`]";

    private final List<String> lines = new ArrayList<>();
    private final Paint paint;

    private QuizText(Paint paint) {
        this.paint = paint;
    }

    /** The whole report. */
    public static String of(QuizReport report, Paint paint) {
        QuizText text = new QuizText(paint);
        text.lines.add("Gossip Kit " + KitVersion.text() + "  quiz, lab " + report.lab());
        report.lab().terms().heading().ifPresent(text.lines::add);
        text.lines.add("");
        if (report.open().size() == report.maxScore()) {
            text.lines.add("  Read exercise/%s/QUIZ.md, and write your answers into exercise/%<s/quiz.txt."
                    .formatted(report.lab()));
        }
        report.entries().forEach(text::marked);
        if (report.isMarked()) {
            text.score(report);
        } else {
            text.form(report);
        }
        return String.join("\n", text.lines) + "\n";
    }

    private void form(QuizReport report) {
        answered(report);
        lines.add("  The first questions are explained here as soon as you answer them. Your instructor has"
                + " the other answers.");
    }

    private void answered(QuizReport report) {
        List<Integer> open = report.open();
        int answered = report.maxScore() - open.size();
        lines.add("  " + answered + " of " + report.maxScore() + " questions answered"
                + (open.isEmpty() ? "" : "; open: ")
                + open.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }

    private void marked(QuizReport.Entry entry) {
        entry.explained().ifPresent(key -> {
            String letter = entry.letter().orElseThrow();
            String verdict = entry.isRight() ? paint.good(letter + " is correct") : paint.bad(letter + " is wrong");
            lines.add("  " + entry.question().number() + ". " + entry.question().title() + ": " + verdict);
            explain(entry, letter);
            if (!entry.isRight()) {
                explain(entry, key.right());
            }
            lines.add("");
        });
    }

    private void explain(QuizReport.Entry entry, String letter) {
        String choice = entry.question().choices().get(letter).replaceAll(EMPHASIS, "");
        String why = entry.key().orElseThrow().why().get(letter);
        lines.addAll(Labelled.lines(letter, choice));
        lines.addAll(Labelled.lines("", "-> " + why));
    }

    private void score(QuizReport report) {
        if (!report.open().isEmpty()) {
            answered(report);
        }
        String passed = report.passed() ? paint.good("passed") : paint.bad("not passed");
        lines.add("  score " + report.score() + " of " + report.maxScore() + ", pass mark "
                + report.lab().passMark() + " %: " + passed);
    }
}
