package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Prerequisites;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the guarantees section of a text report: a line for each guarantee, and details for broken ones. */
public final class GuaranteesText {

    private final Paint paint;
    private final FailureText failures;

    GuaranteesText(Paint paint, FailureText failures) {
        this.paint = paint;
        this.failures = failures;
    }

    /** What follows "all". It names the tasks that the runs need, if some have extra runs with later tasks. */
    public static String demand(Lab lab) {
        boolean usesLaterTasks = lab.guarantees().stream()
                .anyMatch(guarantee -> !guarantee.laterTasks().isEmpty());
        return "must hold for a pass"
                + (usesLaterTasks ? ". Their runs need only tasks 1 to " + lastTaskNeeded(lab) : "");
    }

    static int lastTaskNeeded(Lab lab) {
        return Prerequisites.of(lab).ofGuarantees().stream()
                .mapToInt(Item::number)
                .max()
                .orElse(1);
    }

    /** A count such as {@code 2 broken, 1 not judged}. */
    static String countUnmet(GradeReport report) {
        return report.unmetGuarantees().stream()
                .collect(Collectors.groupingBy(
                        check -> check.breaksGuarantee() ? "broken" : "not judged",
                        TreeMap::new,
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    public static String word(GuaranteeReport guarantee) {
        return switch (guarantee.state()) {
            case HOLDS -> "holds";
            case AT_RISK -> "at risk";
            case IN_PART -> "in part";
            case BROKEN -> "BROKEN";
            case NOT_SHOWN -> "not judged";
        };
    }

    /** What follows the sentence of a guarantee: what was run, or why it was not. */
    public static String remark(GuaranteeReport guarantee) {
        Optional<String> remark = switch (guarantee.state()) {
            case HOLDS -> notJudgedWithLaterTask(guarantee).or(() -> heldWithLaterTasks(guarantee));
            case AT_RISK -> guarantee.brokenRule().map(rule -> "rule " + rule + " is broken");
            case IN_PART, BROKEN -> Optional.empty();
            case NOT_SHOWN -> Optional.of(whyNotJudged(guarantee.check()));
        };
        return remark.map(text -> " (" + text + ")").orElse("");
    }

    private static Optional<String> notJudgedWithLaterTask(GuaranteeReport guarantee) {
        return guarantee.laterRuns().stream()
                .filter(run -> !run.check().passed())
                .findFirst()
                .map(run -> "not judged with task " + run.task().task() + ": " + whyNotJudged(run.check()));
    }

    private static Optional<String> heldWithLaterTasks(GuaranteeReport guarantee) {
        List<String> tasks = guarantee.laterRuns().stream()
                .filter(run -> run.check().passed())
                .map(run -> run.task().task())
                .toList();
        return Optional.of((tasks.size() == 1 ? "also in runs with task " : "also in runs with tasks ")
                        + String.join(", ", tasks))
                .filter(text -> !tasks.isEmpty());
    }

    private static String whyNotJudged(CheckReport check) {
        return check.todo().map(todo -> "waits for TODO " + todo.task()).orElseGet(() -> switch (check.outcome()) {
            case CRASHED -> "your code crashed in its run";
            case NOT_RUN -> "not run";
            default -> "the run had to be stopped";
        });
    }

    /** The note for a failed extra run, with a later task or at a larger scale, which does not prevent a pass. */
    public static String brokenWith(Lab lab, CheckReport run) {
        return lab.laterTask(run.id())
                        .map(task -> "broken with task " + task.task() + " (" + task.id() + ")")
                        .orElse("broken at a larger scale")
                + "; this does not prevent a pass";
    }

    /** Explains "at risk", if the report uses these words. */
    public static Optional<String> legend(List<GuaranteeReport> guarantees) {
        return Optional.of("\"at risk\" is enough for a pass: it held in these runs, but could fail in others")
                .filter(text ->
                        guarantees.stream().anyMatch(guarantee -> guarantee.state() == GuaranteeReport.State.AT_RISK));
    }

    /** A one-line summary of all guarantees, for a report whose score is below the pass mark. */
    String brief(GradeReport report) {
        return "\n  " + paint.strong("Guarantees") + " (end-to-end checks): " + countUnmet(report)
                + ". They need the tasks up to " + lastTaskNeeded(report.lab()) + "; --all-failures lists them\n";
    }

    /** The full section, which starts with a blank line; empty if no guarantee was judged. */
    String of(GradeReport report, boolean allHints) {
        if (report.guarantees().isEmpty()) {
            return "";
        }
        List<String> lines =
                new ArrayList<>(List.of("", "  " + paint.strong("Guarantees") + ": all " + demand(report.lab())));
        List<GuaranteeReport> guarantees = GuaranteeReport.of(report);
        List<CheckReport> failed = report.diagnosis().guaranteeFailures();
        for (GuaranteeReport guarantee : guarantees) {
            CheckReport check = guarantee.check();
            lines.add(headline(guarantee));
            if (failed.contains(check)) {
                lines.addAll(found(check));
                lines.addAll(allHints || showsHints(report, check) ? failures.advice(check) : failures.replay(check));
            }
            for (CheckReport run : guarantee.brokenFurtherRuns()) {
                lines.addAll(Labelled.lines("note", brokenWith(report.lab(), run), paint.columns()));
                lines.addAll(found(run));
                lines.addAll(failures.replay(run));
            }
        }
        legend(guarantees).ifPresent(text -> lines.add(paint.weak("  " + text)));
        return String.join("\n", lines) + "\n";
    }

    private String headline(GuaranteeReport guarantee) {
        String word = String.format("%-10s", word(guarantee));
        String painted = switch (guarantee.state()) {
            case HOLDS -> paint.good(word);
            case AT_RISK, IN_PART -> paint.strong(word);
            case BROKEN, NOT_SHOWN -> paint.bad(word);
        };
        return "  " + painted + "  " + guarantee.sentence() + paint.weak(remark(guarantee));
    }

    private List<String> found(CheckReport check) {
        List<String> lines = new ArrayList<>();
        check.message().ifPresent(message -> {
            message.quote()
                    .ifPresent(quote -> lines.addAll(Labelled.lines(Message.PAGE_LABEL, quote, paint.columns())));
            lines.addAll(Labelled.lines("found", message.found(), paint.columns()));
        });
        return lines;
    }

    /** If only one hint is shown, that of a broken rule is preferred, since a guarantee can break for many reasons. */
    private boolean showsHints(GradeReport report, CheckReport guarantee) {
        return report.diagnosis().leadingGuarantee().filter(guarantee::equals).isPresent()
                && (report.diagnosis().firstFailure().isEmpty() || failures.showsSeveralHints());
    }
}
