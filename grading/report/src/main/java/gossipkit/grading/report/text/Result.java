package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.GradeReport;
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
                + mistake(report).map(reason -> ", but it makes " + reason).orElse("");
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
        return report.passed() ? Optional.empty() : Optional.of(mistake(report).orElse(tooFew(report)));
    }

    private static String tooFew(GradeReport report) {
        return "fewer than " + passMark(report) + (report.maxScore() == 100 ? " points" : " of the points");
    }

    /** How many points pass, or which share of them if only one item was graded. */
    public static String passMark(GradeReport report) {
        return report.lab().passMark() + (report.maxScore() == 100 ? "" : " %");
    }

    /**
     * The classic mistake, or all of them, of a class that has enough points: before that there is more to say of it.
     */
    public static Optional<String> mistake(GradeReport report) {
        List<ClassicMistake> mistakes = report.classicMistakes();
        if (!report.hasEnoughPoints() || mistakes.isEmpty()) {
            return Optional.empty();
        }
        String names = mistakes.stream().map(ClassicMistake::toString).collect(Collectors.joining(", "));
        return Optional.of((mistakes.size() == 1 ? "a classic mistake: " : "classic mistakes: ") + names);
    }
}
