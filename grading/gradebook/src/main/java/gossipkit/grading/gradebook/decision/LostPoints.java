package gossipkit.grading.gradebook.decision;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.ReportMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Points that a submission may have lost to a limit, forbidden code or a changed given file. Each becomes a notice.
 *
 * @param otherScore the score of the code without that loss, if it is known
 */
public record LostPoints(Notice.Kind kind, String text, Optional<Score> otherScore) {

    private static final String REMEDY = "read the report, and enter points (0 to agree) or a mark in --adjust";

    public LostPoints(Notice.Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    /**
     * @param report with its hidden checks in full
     * @param changedGiven the submission's files that declare a given type with other code
     */
    public static List<LostPoints> in(GradeReport report, List<String> changedGiven) {
        if (report.verdict() == Verdict.FORBIDDEN) {
            return List.of(new LostPoints(Notice.Kind.FORBIDDEN, "the code scores 0, since it uses what is forbidden"));
        }
        List<LostPoints> losses = new ArrayList<>();
        if (report.verdict() == Verdict.GRADED && !report.isUntouchedStarter()) {
            lossFromUnfinishedChecks(report).ifPresent(losses::add);
        }
        if (!changedGiven.isEmpty() && !report.hasFullScore()) {
            losses.add(new LostPoints(
                    Notice.Kind.GIVEN_FILE,
                    "the grader ignored changes to given code in " + String.join(", ", changedGiven)
                            + ", which may have cost points"));
        }
        return losses;
    }

    /** A limit often keeps later checks from running, so stopped and unrun checks share one notice. */
    private static Optional<LostPoints> lossFromUnfinishedChecks(GradeReport report) {
        List<CheckReport> unfinished = Stream.concat(report.failures().stream(), report.unmetGuarantees().stream())
                .filter(check -> check.hitLimit() || check.didNotRun())
                .toList();
        if (unfinished.isEmpty()) {
            return Optional.empty();
        }
        GradeReport ifAllPassed =
                Rubric.scoredAnew(report.withEachCheck(one -> unfinished.contains(one) ? asPassed(one) : one));
        if (ifAllPassed.score().equals(report.score()) && ifAllPassed.passed() == report.passed()) {
            return Optional.empty();
        }
        long stopped = unfinished.stream().filter(CheckReport::hitLimit).count();
        List<String> causes = new ArrayList<>();
        if (stopped > 0) {
            causes.add("a limit stopped " + Plural.counted(stopped, "check", "checks"));
        }
        if (stopped < unfinished.size()) {
            causes.add(Plural.counted(unfinished.size() - stopped, "check", "checks") + " did not run");
        }
        Points lost = ifAllPassed.score().minus(report.score());
        String cost = lost.equals(Points.ZERO) ? "may have cost the pass" : "cost up to " + lost + " points";
        return Optional.of(new LostPoints(
                stopped > 0 ? Notice.Kind.LIMIT : Notice.Kind.NOT_RUN,
                String.join(" and ", causes) + ", which " + cost,
                Optional.of(ReportMark.scoreOf(ifAllPassed))));
    }

    /** A copy that has passed, with all details of its failure left empty. */
    private static CheckReport asPassed(CheckReport check) {
        return new CheckReport(
                check.id(),
                check.essential(),
                check.hidden(),
                check.rules(),
                Outcome.PASSED,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                check.alone(),
                check.history(),
                Suspects.NONE,
                check.worth());
    }

    /** @param finalMark computes the learner's final mark from another score of the code */
    Notice notice(Function<Score, Points> finalMark) {
        return new Notice(kind, text, REMEDY).withOtherMark(otherScore.map(finalMark));
    }
}
