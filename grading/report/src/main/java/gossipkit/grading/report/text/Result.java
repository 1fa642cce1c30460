package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a report says first: passed or not, with how many points, and why not. */
public final class Result {

    private Result() {}

    /** In a line: {@code not passed: 98.8 of 100, but it makes a classic mistake: messages without a bound (E)}. */
    public static String of(GradeReport report) {
        if (!report.verdict().hasScore()) {
            return inAWord(report) + ": no score";
        }
        return inAWord(report) + ": " + report.score() + " of " + report.maxScore()
                + obstacle(report)
                        .map(reason -> (report.hasEnoughPoints() ? ", but " : ", and ") + reason)
                        .orElse("");
    }

    /** Passed or not, or why there is no grade. */
    public static String inAWord(GradeReport report) {
        return report.verdict() == Verdict.GRADED
                ? report.passed() ? "passed" : "not passed"
                : NotGraded.title(report.verdict());
    }

    /** Why it is not passed, or why there is no grade; empty if it is passed. */
    public static Optional<String> reason(GradeReport report) {
        if (report.verdict() != Verdict.GRADED) {
            return Optional.of(NotGraded.text(report));
        }
        if (report.hasEnoughPoints()) {
            return cause(report);
        }
        return Optional.of(
                tooFew(report) + cause(report).map(cause -> ", and " + cause).orElse(""));
    }

    private static String tooFew(GradeReport report) {
        return "fewer than " + passMark(report) + (report.maxScore() == 100 ? " points" : " of the points");
    }

    /** How many points pass, or which share of them if only one item was graded. */
    public static String passMark(GradeReport report) {
        return report.lab().passMark() + (report.maxScore() == 100 ? "" : " %");
    }

    /** What prevents the pass, apart from the points: {@code it makes a classic mistake: no indirect probe (A)}. */
    public static Optional<String> obstacle(GradeReport report) {
        return mistakes(report)
                .map(mistakes -> "it makes " + mistakes)
                .or(() -> report.diagnosis()
                        .leadingGuarantee()
                        .map(check -> (check.breaksGuarantee()
                                        ? "it breaks "
                                        : isCrash(check) ? "it crashes in the run for " : "it has not shown ")
                                + guarantees(report, check)));
    }

    /** The same as a noun: {@code a classic mistake: no indirect probe (A)}. */
    public static Optional<String> cause(GradeReport report) {
        return mistakes(report)
                .or(() -> report.diagnosis()
                        .leadingGuarantee()
                        .map(check -> (check.breaksGuarantee()
                                        ? "breaking "
                                        : isCrash(check) ? "a crash in the run for " : "not showing ")
                                + guarantees(report, check)));
    }

    private static Optional<String> mistakes(GradeReport report) {
        List<ClassicMistake> mistakes = report.classicMistakes();
        String names = mistakes.stream().map(ClassicMistake::toString).collect(Collectors.joining(", "));
        return Optional.of((mistakes.size() == 1 ? "a classic mistake: " : "classic mistakes: ") + names)
                .filter(text -> !mistakes.isEmpty());
    }

    /** The first by its sentence, and the others that ended like it by their number. A crash is one failure. */
    private static String guarantees(GradeReport report, CheckReport first) {
        long more = report.unmetGuarantees().stream()
                        .filter(check -> check.breaksGuarantee() == first.breaksGuarantee())
                        .count()
                - 1;
        return "the guarantee \"" + GuaranteeReport.of(report, first).sentence() + "\""
                + (more == 0 || isCrash(first) ? "" : " and " + more + " more");
    }

    private static boolean isCrash(CheckReport check) {
        return check.outcome() == Outcome.CRASHED && !check.isUnwritten();
    }
}
