package gossipkit.grading.report.owntests;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.owntests.OwnTestFailure;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.report.owntests.OwnTestsReport.MutantScore;
import gossipkit.grading.report.owntests.OwnTestsReport.RuleScore;
import gossipkit.grading.report.text.LeftOutText;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The report as text: the tests, what is left out, the mutants, the rules, the score. */
public final class OwnTestsText {

    private static final int KILLERS_SHOWN = 2;
    private static final int ROWS_SHOWN = 10;
    private static final int RULE_CHARS_MAX = 96;
    private static final int RESULT_CHARS_MAX = 300;
    private static final String EQUAL_SHARES = "all mutants have equal shares of the 100 points";
    private static final String FENCE = "```";
    private static final String NO_FENCE = "'''";

    private OwnTestsText() {}

    /** The whole report, also of tests that were not graded. */
    public static String of(OwnTestsReport report, Paint paint) {
        if (report.verdict() != Verdict.GRADED) {
            return notGraded(report) + "\n" + report.lab().terms().headingLine();
        }
        StringBuilder text = new StringBuilder("Gossip Kit ").append(report.kit());
        text.append("  tests in ").append(report.subject());
        text.append(", lab ").append(report.lab());
        text.append(", seed ").append(report.seed()).append('\n');
        text.append(report.lab().terms().headingLine()).append('\n');
        text.append("  kills  test\n");
        report.tests().forEach(test -> text.append(line(test, paint)));
        if (!report.results().leftOut().isEmpty()) {
            text.append('\n')
                    .append(LeftOutText.of("not graded", report.results().leftOut(), paint));
        }
        boolean weighted = isWeighted(report);
        text.append(
                report.lacksMutants()
                        ? ""
                        : "\n  points" + (weighted ? "  checks" : "") + "  mutant, and what kills it\n");
        report.mutants().forEach(mutant -> text.append(line(mutant, weighted, paint)));
        text.append(report.rules().isEmpty() ? "" : "\n  killed    rule\n");
        report.rules().forEach(rule -> text.append(line(rule, paint)));
        text.append('\n');
        advice(report).forEach(sentence -> text.append("  ").append(sentence).append('\n'));
        text.append("  points: ").append(points(report)).append('\n');
        text.append("  isolation: ").append(report.isolation().mode()).append(" - ");
        text.append(report.isolation().note()).append('\n');
        return text.append("  ").append(summary(report)).append('\n').toString();
    }

    private static boolean isWeighted(OwnTestsReport report) {
        return report.mutants().stream().anyMatch(mutant -> mutant.checks().isPresent());
    }

    /** What the mutants are worth. */
    public static String points(OwnTestsReport report) {
        if (report.countsOnlyMissedMutants()) {
            return "only mutants that the given tests miss earn points"
                    + (report.lacksMutants() ? ", and this lab has none" : ", in equal shares");
        }
        return isWeighted(report) ? MutantPoints.RULE : EQUAL_SHARES;
    }

    /** What to write next, in sentences. */
    public static List<String> advice(OwnTestsReport report) {
        List<String> advice = new ArrayList<>(report.results().remarks());
        if (report.disputed() > 0) {
            advice.add("Tests that contradict each other cost you " + report.disputed() + " of the mutants:"
                    + " the kit cannot tell them from guesses. Fix or delete the wrong tests and rows.");
        } else if (report.tests().stream().anyMatch(test -> !test.faults().isEmpty())) {
            advice.add("Fix the wrong tests and rows first: they kill no mutant.");
        }
        String untouched = ids(report, report::isUntouched);
        if (!untouched.isEmpty() && report.knowsAllAnswers()) {
            advice.add("No test touches " + untouched + ": on your calls, their mutants answer like the reference."
                    + " Write tests with other calls.");
        } else if (!untouched.isEmpty() && report.wrong() < report.tests().size()) {

            advice.add("The tests that count do not touch " + untouched + ".");
        }
        String reached = ids(report, rule -> rule.onlyReached() > 0);
        if (!reached.isEmpty()) {
            advice.add("A surviving mutant of " + reached + " gives one of your tests another answer than the"
                    + " reference. Check more of each answer.");
        }
        return advice;
    }

    private static String ids(OwnTestsReport report, Predicate<RuleScore> which) {
        return report.rules().stream()
                .filter(which)
                .map(score -> score.rule().id())
                .collect(Collectors.joining(", "));
    }

    /** {@code tests.md}, for the summary of a GitHub job: the score, then the report with its head and ending in fenced code. */
    static String markdown(OwnTestsReport report, String head, String ending) {
        String score = report.verdict().hasScore() ? "score 0.0" : "no score";
        String title = report.verdict() == Verdict.GRADED ? summary(report) : score + ": not graded";
        String text = (head + of(report, Paint.PLAIN) + ending)
                .replace(FENCE, NO_FENCE)
                .stripTrailing();
        return "# Own tests: " + title + "\n\n" + FENCE + "text\n" + text + "\n" + FENCE + "\n";
    }

    /** The score, or why there is none, in one short line. */
    public static String result(OwnTestsReport report) {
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
            case NOT_COMPILED, FORBIDDEN -> "no test can run:\n  ";
            default -> "";
        };
    }

    /** In a line, without a line end. */
    private static String summary(OwnTestsReport report) {
        long faulty = report.wrong();
        long leftOut = report.results().testsLeftOut();
        String score = "score " + report.score() + " of " + OwnTestsReport.MAX + ": " + report.killed() + " of "
                + report.mutants().size() + " mutants killed by ";
        return (report.lacksMutants() ? "no score: ran " : score)
                + report.tests().size()
                + (report.tests().size() == 1 ? " test" : " tests")
                + (faulty > 0 ? ", " + faulty + " of them wrong" : "")
                + (leftOut > 0 ? "; " + leftOut + " more not graded" : "");
    }

    private static String line(RuleScore score, Paint paint) {
        String count = score.killed() + " of " + score.mutants().size();
        String line = String.format(
                "  %-8s  %s %s",
                count, score.rule().id(), shortened(score.rule().sentence()));
        return (score.killed() == score.mutants().size() ? paint.good(line) : line) + "\n";
    }

    private static String shortened(String sentence) {
        return sentence.length() <= RULE_CHARS_MAX
                ? sentence
                : sentence.substring(0, sentence.lastIndexOf(' ', RULE_CHARS_MAX) + 1) + "...";
    }

    /** What became of a mutant. */
    public static String fate(MutantScore score) {
        if (score.isKilled()) {
            return killers(score.killedBy());
        } else if (!score.disputedIn().isEmpty()) {
            return "not counted: a wrong test or row contradicts " + killers(score.disputedIn());
        }
        return score.isOnlyReached()
                ? "survives, but answers differently in " + killers(score.reachedBy())
                : "survives";
    }

    private static String line(OwnTestResult test, Paint paint) {
        String line = String.format(
                "  %5s  %s", test.fault().isPresent() ? "-" : test.kills().size(), test.name());
        return (test.fault().isPresent() ? paint.bad(line + ": scores nothing") : line) + "\n"
                + notes(test).stream().map(note -> "         " + note + "\n").collect(Collectors.joining());
    }

    /** What is wrong with a test or its rows, and which tests contradict it. */
    public static List<String> notes(OwnTestResult test) {
        List<String> notes = new ArrayList<>();
        test.faults().stream().limit(ROWS_SHOWN).map(OwnTestFailure::text).forEach(notes::add);
        if (!test.wrongRows().isEmpty()) {
            notes.add("wrong rows: " + test.wrongRows().size() + "; any other row is graded");
        }
        if (!test.contradictedBy().isEmpty()) {
            notes.add("contradicted by " + killers(test.contradictedBy())
                    + ": a test or row there fails on the reference," + " but accepts a mutant that this test rejects. "
                    + (test.disputed().isEmpty()
                            ? "This test keeps its kills."
                            : "Kills lost: " + test.disputed().size()));
        }
        return notes;
    }

    private static String line(MutantScore score, boolean weighted, Paint paint) {
        String checks =
                score.checks().isPresent() ? String.valueOf(score.checks().getAsInt()) : "-";
        String line = String.format(
                "  %6s%s  %s", score.points(), weighted ? String.format("  %6s", checks) : "", score.label());
        return (score.isKilled() ? paint.good(line) + ": " + fate(score) : paint.weak(line + ": " + fate(score)))
                + "\n";
    }

    private static String killers(List<String> tests) {
        int more = tests.size() - KILLERS_SHOWN;
        return String.join(", ", tests.subList(0, Math.min(tests.size(), KILLERS_SHOWN)))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
