package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import java.util.ArrayList;
import java.util.List;

/** The guarantees of a report: a line for each, and for those that do not hold what was found instead. */
public final class GuaranteesText {

    private final Paint paint;
    private final FailureText failures;

    GuaranteesText(Paint paint, FailureText failures) {
        this.paint = paint;
        this.failures = failures;
    }

    /** What the guarantee of that check says. */
    public static String sentence(Lab lab, CheckReport check) {
        return lab.guarantee(check.id()).map(Guarantee::sentence).orElseGet(check::inWords);
    }

    /** What came of it, in a word or two. */
    public static String word(CheckReport check) {
        if (check.passed()) {
            return "holds";
        }
        return check.isViolated() ? "BROKEN" : "not shown";
    }

    /** Whole lines, the first of them empty; none if no guarantee was judged. */
    String of(GradeReport report) {
        if (report.guarantees().isEmpty()) {
            return "";
        }
        List<String> lines =
                new ArrayList<>(List.of("", "  " + paint.strong("Guarantees") + ": all must hold for a pass"));
        for (CheckReport check : report.guarantees()) {
            String word = String.format("%-9s", word(check));
            String waiting = check.todo()
                    .map(todo -> paint.weak(" (waits for TODO " + todo.task() + ")"))
                    .orElse("");
            lines.add("  " + (check.passed() ? paint.good(word) : paint.bad(word)) + "   "
                    + sentence(report.lab(), check) + waiting);
            if (!check.passed() && !check.isUnwritten()) {
                check.message().ifPresent(message -> lines.addAll(Labelled.lines("found", message.found())));
                lines.addAll(showsHints(report, check) ? failures.advice(check) : failures.replay(check));
            }
        }
        return String.join("\n", lines) + "\n";
    }

    /** A guarantee breaks for many reasons. So a reader who gets one hint gets that of the broken rule, if there is one. */
    private boolean showsHints(GradeReport report, CheckReport guarantee) {
        return report.leadingGuarantee().filter(guarantee::equals).isPresent()
                && (report.mistakes().isEmpty() || failures.showsSeveralHints());
    }
}
