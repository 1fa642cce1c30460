package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.instructor.exam.OwnTestsReport.MutantScore;
import gossipkit.grading.instructor.exam.OwnTestsReport.OwnTest;
import gossipkit.grading.report.text.Paint;
import java.util.List;

/** The report as text: a line for each test, a line for each mutant, the score. */
public final class OwnTestsText {

    private static final int KILLERS_SHOWN = 2;
    private static final int RESULT_CHARS_MAX = 300;
    private static final String EQUAL_SHARES = "all mutants have equal shares of the 100 points";
    private static final String FENCE = "```";
    private static final String NO_FENCE = "'''";

    private OwnTestsText() {}

    /** The whole report, also of tests that were not graded. */
    public static String of(OwnTestsReport report, Paint paint) {
        if (report.verdict() != Verdict.GRADED) {
            return notGraded(report) + "\n";
        }
        StringBuilder text = new StringBuilder("Gossip Kit ").append(report.kit());
        text.append("  tests in ").append(report.subject());
        text.append(", lab ").append(report.lab());
        text.append(", seed ").append(report.seed()).append("\n\n");
        text.append("  kills  test\n");
        report.tests().forEach(test -> text.append(line(test, paint)));
        boolean weighted =
                report.mutants().stream().anyMatch(mutant -> mutant.checks().isPresent());
        text.append("\n  points" + (weighted ? "  checks" : "") + "  mutant, and what kills it\n");
        report.mutants().forEach(mutant -> text.append(line(mutant, weighted, paint)));
        text.append("\n  points: ")
                .append(weighted ? MutantPoints.RULE : EQUAL_SHARES)
                .append('\n');
        text.append("  isolation: ").append(report.isolation().mode()).append(" - ");
        text.append(report.isolation().note()).append('\n');
        return text.append("  ").append(summary(report)).append('\n').toString();
    }

    /** {@code tests.md}, for the summary of a GitHub job: the score, then the whole report in fenced code. */
    public static String markdown(OwnTestsReport report) {
        return markdown(report, "");
    }

    /** @param ending more lines, after the report */
    static String markdown(OwnTestsReport report, String ending) {
        String score = report.verdict().hasScore() ? "score 0.0" : "no score";
        String title = report.verdict() == Verdict.GRADED ? summary(report) : score + ": not graded";
        String text =
                (of(report, Paint.PLAIN) + ending).replace(FENCE, NO_FENCE).stripTrailing();
        return "# Own tests: " + title + "\n\n" + FENCE + "text\n" + text + "\n" + FENCE + "\n";
    }

    /** The score, or why there is none, in one short line. */
    static String result(OwnTestsReport report) {
        String text = report.verdict() == Verdict.GRADED ? summary(report) : notGraded(report);
        return Harmless.line(text.replaceAll("\\s+", " "), RESULT_CHARS_MAX);
    }

    /** Why there is no grade. */
    public static String notGraded(OwnTestsReport report) {
        String reason = report.reason().orElse("").strip();
        boolean fault = report.verdict() == Verdict.GRADER_ERROR;
        String title = fault ? "the grader itself failed: " : "not graded: " + because(report.verdict());
        return title + reason.replace("\n", "\n  ");
    }

    private static String because(Verdict verdict) {
        return switch (verdict) {
            case NOT_COMPILED -> "the tests do not compile:\n  ";
            case FORBIDDEN -> "the tests use what they may not:\n  ";
            default -> "";
        };
    }

    /** In a line, without a line end. */
    private static String summary(OwnTestsReport report) {
        long faulty = report.wrong();
        return "score " + report.score() + " of " + OwnTestsReport.MAX + ": " + report.killed() + " of "
                + report.mutants().size() + " mutants killed by "
                + report.tests().size() + (report.tests().size() == 1 ? " test" : " tests")
                + (faulty > 0 ? ", " + faulty + " of them wrong" : "");
    }

    private static String line(OwnTest test, Paint paint) {
        String line = String.format(
                "  %5s  %s", test.fault().isPresent() ? "-" : test.kills().size(), test.name());
        return test.fault()
                        .map(fault -> paint.bad(line + ": scores nothing") + "\n         " + fault.text())
                        .orElse(line)
                + "\n";
    }

    private static String line(MutantScore score, boolean weighted, Paint paint) {
        String checks =
                score.checks().isPresent() ? String.valueOf(score.checks().getAsInt()) : "-";
        String line = String.format(
                "  %6s%s  %s",
                score.points(),
                weighted ? String.format("  %6s", checks) : "",
                score.mutant().id());
        return (score.isKilled()
                        ? paint.good(line) + ": " + killers(score.killedBy())
                        : paint.weak(line + ": survives"))
                + "\n";
    }

    private static String killers(List<String> tests) {
        int more = tests.size() - KILLERS_SHOWN;
        return String.join(", ", tests.subList(0, Math.min(tests.size(), KILLERS_SHOWN)))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
