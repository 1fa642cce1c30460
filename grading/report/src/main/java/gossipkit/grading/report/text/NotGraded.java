package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import java.util.Optional;

/** Why there is no grade, in words. */
public final class NotGraded {

    private NotGraded() {}

    /** In a few words, without the reason; empty for {@link Verdict#GRADED}. */
    public static String title(Verdict verdict) {
        boolean blamesSubmission = verdict != Verdict.GRADED && verdict != Verdict.GRADER_ERROR;
        return (blamesSubmission ? "not graded: " : "") + cause(verdict);
    }

    /** The title, for a reader who already knows that there is no grade. */
    public static String cause(Verdict verdict) {
        return switch (verdict) {
            case NOT_COMPILED -> "it does not compile";
            case NOT_FOUND -> "there is no usable class of the lab";
            case FORBIDDEN -> "it uses what the exercise forbids";
            case GRADER_ERROR -> "the grader itself failed";
            case UNREADABLE -> "it cannot be opened";
            case AMBIGUOUS -> "it is not clear which file is meant";
            case GRADED -> "";
        };
    }

    /** With the reason: one line, but for the compiler's messages and the forbidden uses, a line or more each. */
    public static String text(GradeReport report) {
        String reason = report.reason().orElse("").strip().replace("\n", "\n  ");
        boolean list = report.verdict() == Verdict.NOT_COMPILED || report.verdict() == Verdict.FORBIDDEN;
        return title(report.verdict()) + ":" + (list ? "\n  " : " ") + reason;
    }

    /** The same, after the apology if there is one. */
    public static String withApology(GradeReport report) {
        return apology(report.verdict()).map(apology -> apology + "\n\n").orElse("") + text(report);
    }

    /** What a student is to know when the grader has failed. */
    public static Optional<String> apology(Verdict verdict) {
        return verdict == Verdict.GRADER_ERROR
                ? Optional.of("This is not your fault, and it is not your grade. Please tell your instructor.")
                : Optional.empty();
    }
}
