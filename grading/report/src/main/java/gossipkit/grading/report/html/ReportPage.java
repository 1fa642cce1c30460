package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.OpenTodos;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import gossipkit.grading.report.text.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code report.html}: the score, what broke first and why; below, each item with its checks. One file that asks
 * nothing of any network, with the same numbers as {@code report.json}.
 *
 * @param report what to tell
 * @param commands how its readers repeat a run
 * @param hintSteps how many of a check's hints to show
 * @param feedback what the instructor adds
 */
public record ReportPage(GradeReport report, ReplayCommands commands, int hintSteps, Feedback feedback) {

    /** So much of a failure is told where it is folded. */
    public static final int BRIEF_CHARS_MAX = 400;

    /** The whole page. */
    public String html() {
        return Templates.fill("report/report.jte", this);
    }

    /** What the layout needs to know. */
    public Page page() {
        String title = isGraded() && !feedback.supersedesScore()
                ? limitedMark().orElse(report.score()) + " of " + report.maxScore()
                : result();
        return Page.of(feedback.mark().orElse(title) + " - " + name()).withStyle("report.css", "failure.css");
    }

    /** Whose report this is. */
    public String name() {
        return feedback.learners().orElse(report.subject());
    }

    /** The mark of the code, if it is lower than the score, and the feedback has no other. */
    public Optional<Points> limitedMark() {
        return mark().isPresent() && !feedback.supersedesScore() ? ReportMark.points(report) : Optional.empty();
    }

    /** Whether the score is the mark that counts. Only that mark is shown large. */
    public boolean scoreCounts() {
        return mark().isEmpty() && !feedback.supersedesScore();
    }

    /** Whether there is a grade. */
    public boolean isGraded() {
        return report.verdict() == Verdict.GRADED;
    }

    /** The result in a few words. */
    public String result() {
        return Result.inAWord(report);
    }

    /** Whether the result is good. */
    public Tone tone() {
        return Result.isSuccess(report) ? Tone.GOOD : Tone.BAD;
    }

    /** What a student is to know when the grader has failed. */
    public Optional<String> apology() {
        return NotGraded.apology(report.verdict());
    }

    /** Why there is no grade, or what is special about it. */
    public Optional<String> reason() {
        return report.reason().map(String::strip).filter(text -> !text.isEmpty());
    }

    /** What all is worth, in tenths of points. */
    public int tenthsMax() {
        return Points.of(report.maxScore()).tenths();
    }

    /** The line with the mark of the code; empty if that is the score. */
    public Optional<String> mark() {
        return ReportMark.line(report);
    }

    /** The pass mark, or the one task that was graded. */
    public String scope() {
        return Result.scope(report);
    }

    /** The colour of a guarantee's badge. */
    public Tone tone(GuaranteeReport guarantee) {
        return switch (guarantee.state()) {
            case HOLDS -> Tone.GOOD;
            case AT_RISK, IN_PART -> Tone.WARN;
            case BROKEN, NOT_SHOWN -> Tone.BAD;
        };
    }

    public boolean failsDespitePoints() {
        return report.hasEnoughPoints() && !Result.isSuccess(report) && !Result.isOfOneTask(report);
    }

    /** What prevents the pass apart from the points, a sentence each. */
    public List<String> obstacles() {
        boolean namesGuarantee = report.diagnosis().leadingGuarantee().isPresent();
        return Stream.of(
                        Result.whyNotPassed(report),
                        Result.unjudgedRules(report),
                        Result.brokenGuarantee(report).filter(any -> !namesGuarantee))
                .flatMap(Optional::stream)
                .map(why -> why + ".")
                .toList();
    }

    /** How many checks there are, and what came of them. */
    public String checks() {
        List<CheckReport> checks =
                report.items().stream().flatMap(item -> item.checks().stream()).toList();
        String remark = ItemReport.remark(checks);
        return remark.isEmpty() ? "all " + checks.size() + " checks passed" : remark;
    }

    /** The items in the rubric's order. */
    public List<ItemView> items() {
        return views(report.items());
    }

    /** The items of the bonus, if there is something in it. */
    public List<ItemView> bonusItems() {
        return views(report.bonusItems());
    }

    private List<ItemView> views(List<ItemReport> items) {
        Optional<FailureGroup> first = report.diagnosis().firstFailure();
        return items.stream().map(item -> new ItemView(item, this, first)).toList();
    }

    /** Each TODO at which checks stop, with their number. */
    public Map<String, Long> todos() {
        return isGraded() ? OpenTodos.of(report.allFailures()) : Map.of();
    }

    /** The task to go on with. */
    public Optional<String> next() {
        return Result.next(report).filter(task -> isGraded());
    }

    /** How to get at the hints that are not shown, if there are any. */
    public Optional<String> furtherHints() {
        return new FailureText(commands, hintSteps)
                .furtherHints(report.allItems().stream()
                        .flatMap(item -> item.writtenFailures().stream())
                        .toList())
                .map(String::strip);
    }
}
