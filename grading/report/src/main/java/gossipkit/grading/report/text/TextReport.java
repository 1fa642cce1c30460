package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Advice;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.SubjectFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a learner reads: the result, the items, the guarantees, then the first failure in full and the others in short; the same of the
 * bonus, if there is something in it; then what is not written yet, then the score.
 */
public final class TextReport {

    private final Paint paint;
    private final FailureText failures;
    private final boolean allFailures;
    private Optional<ClosingFailure> closing = Optional.empty();
    private final StringBuilder text = new StringBuilder();

    private TextReport(Paint paint, FailureText failures, boolean allFailures) {
        this.allFailures = allFailures;
        this.paint = paint;
        this.failures = failures;
    }

    /**
     * @param report what to tell
     * @param paint colours or none
     * @param subject the subject as the user would type it again
     * @param hintSteps how many of a check's hints to show
     */
    public static String of(GradeReport report, Paint paint, String subject, int hintSteps) {
        return new TextReport(paint, new FailureText(paint, subject, hintSteps), false).write(report);
    }

    /**
     * The report for a terminal, where only the end stays in sight. So the failure to read first comes last.
     */
    public static String onTerminal(
            GradeReport report, Paint paint, String subject, int hintSteps, CheckCatalogue checks) {
        TextReport screen = new TextReport(paint, new FailureText(paint, subject, hintSteps), false);
        screen.closing = Optional.of(new ClosingFailure(paint, subject, hintSteps, checks));
        return screen.write(report);
    }

    /** The report with each cause of failures in full, not only the first. */
    public static String withAllFailures(GradeReport report, Paint paint, String subject, int hintSteps) {
        return new TextReport(paint, new FailureText(paint, subject, hintSteps), true).write(report);
    }

    /** The report with each cause of failures in full, for a file. */
    public static String inFile(GradeReport report, ReplayCommands commands, int hintSteps) {
        return new TextReport(Paint.PLAIN, new FailureText(commands, hintSteps), true).write(report);
    }

    /**
     * What there is to say of the whole, without colours: for those who show the items and their failures themselves.
     */
    public static String summary(GradeReport report, ReplayCommands commands, int hintSteps) {
        TextReport summary = new TextReport(Paint.PLAIN, new FailureText(commands, hintSteps), false);
        summary.start(report);
        summary.text.append(new GuaranteesText(Paint.PLAIN, summary.failures).of(report, false));
        return summary.finish(report);
    }

    private String write(GradeReport report) {
        start(report);
        if (report.verdict() == Verdict.GRADED) {
            line("");
            text.append(new ItemTable(paint).lines(report.items()));
            Optional<FailureGroup> first = report.diagnosis().firstFailure();
            // A task's failure that can explain a broken guarantee has the shorter run.
            boolean guaranteesFirst = report.diagnosis().leadingGuarantee().isPresent() && first.isEmpty()
                    || report.unmetGuarantees().isEmpty();
            if (guaranteesFirst) {
                guarantees(report);
            }
            failuresOf(report.items(), report.diagnosis().groups(), first);
            if (!guaranteesFirst) {
                guarantees(report);
            }
            bonus(report.bonusItems(), first);
            if (allFailures) {
                Result.advice(report).ifPresent(heading -> line("\n  " + paint.strong(heading)));
                new Advice(report).groups().forEach(this::inFull);
            }
        }
        return finish(report);
    }

    private void start(GradeReport report) {
        if (report.verdict() == Verdict.GRADED) {
            line(Result.isSuccess(report) ? paint.good(Result.of(report)) : paint.bad(Result.of(report)));
            ReportMark.line(report).ifPresent(this::line);
        }
        line(paint.strong("Gossip Kit " + report.header().kit()) + "  " + withLab(report.subject(), report.lab()) + ", "
                + report.header().seedText());
        report.lab().terms().heading().ifPresent(this::line);
        report.lab().terms().noteOnDroppedChecks().ifPresent(this::line);
        text.append(files(report));
    }

    /** The name of a subject, with its lab unless the name tells it. */
    public static String withLab(String subject, Lab lab) {
        return subject.equals(lab.id()) || subject.endsWith(":" + lab) ? subject : subject + " (lab " + lab + ")";
    }

    /** Which file was graded and which were passed over, in whole lines; none if there was nothing to choose. */
    public static String files(GradeReport report) {
        return FilesText.worthTelling(report.files(), report.lab())
                .map(files -> String.join("\n", FilesText.lines(files)).indent(2))
                .orElse("");
    }

    private String finish(GradeReport report) {
        if (report.verdict() == Verdict.GRADED) {
            text.append(closing.isPresent() ? OpenTodos.list(report, paint) : OpenTodos.text(report, paint));
        } else {
            line("");
            line(paint.bad(NotGraded.text(report)));
        }
        text.append(PrintedText.of(report.diagnosis().printedElsewhere()));
        end(report);
        return text.toString();
    }

    private void guarantees(GradeReport report) {
        GuaranteesText guarantees = new GuaranteesText(paint, failures);
        text.append(
                !allFailures
                                && !report.hasEnoughPoints()
                                && !report.unmetGuarantees().isEmpty()
                        ? guarantees.brief(report)
                        : guarantees.of(report, allFailures));
    }

    private void bonus(List<ItemReport> items, Optional<FailureGroup> first) {
        if (!items.isEmpty()) {
            line("");
            line("  " + paint.strong("bonus"));
            text.append(new ItemTable(paint).lines(items));
            failuresOf(items, FailureGroup.of(items), first);
        }
    }

    private void failuresOf(List<ItemReport> tasks, List<FailureGroup> groups, Optional<FailureGroup> first) {
        first.filter(group -> groups.contains(group) && closing.isEmpty()).ifPresent(this::inFull);
        List<FailureGroup> others = new ArrayList<>(
                allFailures
                        ? groups
                        : tasks.stream()
                                .flatMap(task -> linesOf(task, groups, first).stream())
                                .toList());
        first.ifPresent(others::remove);
        if (others.isEmpty()) {
            return;
        }
        line("\n  " + paint.strong("Other failures") + ": one bug, or missing code, can cause several");
        if (allFailures) {
            others.forEach(this::inFull);
            return;
        }
        others.stream().map(failures::brief).forEach(this::line);
        others.stream()
                .flatMap(group -> failures.howToUnfold(group.first()).stream())
                .findFirst()
                .ifPresent(this::line);
        line(paint.weak("  to see all in full: grade again with --all-failures"));
    }

    /** The failures that account for a task's lost points. Those that stop at a TODO are listed under their TODO. */
    private static List<FailureGroup> linesOf(
            ItemReport task, List<FailureGroup> groups, Optional<FailureGroup> first) {
        if (task.failedEssential().isPresent() && !first.map(FailureGroup::item).equals(Optional.of(task))) {
            return task.failedEssential().filter(check -> !check.isUnwritten()).stream()
                    .map(check -> new FailureGroup(task, check, List.of()))
                    .toList();
        }
        List<FailureGroup> own =
                groups.stream().filter(group -> group.item().equals(task)).toList();
        return own.isEmpty() ? FailureGroup.of(List.of(task)).stream().limit(1).toList() : own;
    }

    private void inFull(FailureGroup group) {
        line("");
        text.append(failures.full(group.first()));
        (allFailures ? failures.repeats(group, Integer.MAX_VALUE) : failures.repeats(group)).forEach(this::line);
    }

    private void end(GradeReport report) {
        line("");
        // Code that comes with the kit, or is the learner's own, runs inside the grader as a matter of course.
        if (!report.header().isolation().equals(Isolation.NONE) || !SubjectFinder.isOfKit(report.subject())) {
            line(paint.weak("  isolation: " + report.header().isolation().mode() + " - "
                    + report.header().isolation().note()));
        }
        line(paint.weak("  fingerprint of the checks: " + Fingerprint.of(report.lab())));
        report.bonusProblem()
                .ifPresent(
                        problem -> line("  bonus not graded: " + problem.strip().replace("\n", "\n    ")));
        List<CheckReport> inFull = Stream.concat(
                        report.diagnosis().firstFailure().map(FailureGroup::first).stream(),
                        report.diagnosis().leadingGuarantee().stream())
                .toList();
        Result.advice(report)
                .filter(any -> !allFailures)
                .ifPresent(count -> line("  " + count + "; --all-failures shows them"));
        Optional<String> broken = Result.brokenGuarantee(report);
        int furtherLines =
                (broken.isPresent() ? 1 : 0) + (ReportMark.line(report).isPresent() ? 1 : 0);
        closing.ifPresent(last -> inFull.stream()
                .findFirst()
                .map(check -> last.text(check, furtherLines))
                .ifPresent(text::append));
        failures.furtherHints(inFull).ifPresent(this::line);
        closing.ifPresent(last -> text.append(OpenTodos.next(report, paint)));
        broken.ifPresent(name -> line("  " + paint.bad(name)));
        line(score(report, paint));
        if (!report.bonusItems().isEmpty()) {
            line("  bonus " + paint.strong(report.bonus() + " of " + report.bonusMax()) + ", xp " + report.xp());
        }
    }

    /** A line with the score beside the pass mark, and one with the mark if that is lower. */
    public static String score(GradeReport report, Paint paint) {
        if (!report.verdict().hasScore()) {
            return "  no score";
        }
        String result = Result.withAllReasons(report);
        return "  score " + paint.strong(report.score() + " of " + report.maxScore()) + ", " + Result.scope(report)
                + ": " + (Result.isSuccess(report) ? paint.good(result) : paint.bad(result)) + markBelow(report);
    }

    /** What follows a line with the score: the line with the mark, if that is lower. */
    public static String markBelow(GradeReport report) {
        return ReportMark.line(report).map("\n  "::concat).orElse("");
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
