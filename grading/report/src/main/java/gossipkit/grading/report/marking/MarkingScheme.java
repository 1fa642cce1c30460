package gossipkit.grading.report.marking;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.LearnerTerms.Correction;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes each final mark: the sum of the parts, minus the late penalty, plus corrections.
 *
 * @param work what the command grades
 * @param passMark in points of 100
 * @param parts the points that each part is worth; empty if the mark has no parts
 * @param cap the highest mark without a pass
 */
public record MarkingScheme(
        Work work, int passMark, Map<String, Integer> parts, LatePolicy late, Optional<Points> cap) {

    private static final Points FULL = Points.of(100);

    public enum Work {
        CODE,
        TESTS,
        HUNT;

        /** Names this kind of mark in the record of exports. It is also the default column. */
        public String kindIn(Lab lab) {
            return switch (this) {
                case CODE -> lab.id();
                case TESTS -> lab.isTestsOnly() ? lab.id() : lab + "-tests";
                case HUNT -> "hunt";
            };
        }

        /** The work that gives a part its score; empty for a part that the instructor marks by hand. */
        public static Optional<Work> ofPart(String part) {
            return Stream.of(CODE, TESTS)
                    .filter(work -> work.name().equalsIgnoreCase(part))
                    .findFirst();
        }
    }

    /** Whether the learners' tests are graded beside their code. */
    public boolean hasTestsPart() {
        return work == Work.CODE && parts.containsKey("tests");
    }

    /** The file names of the reports that a learner gets. */
    public List<String> reports() {
        if (work == Work.TESTS) {
            return List.of("tests.txt");
        }
        return hasTestsPart() ? List.of("report.html", "tests.txt") : List.of("report.html");
    }

    /** Why a learner who has all scores gets no mark. Learners see this text too. */
    public Optional<String> whyNoMark(LearnerTerms terms) {
        if (isTooLate(terms)) {
            return Optional.of(lateness(terms.lateDays.orElseThrow()) + ", and the course accepts at most "
                    + late.maxDays().orElseThrow());
        }
        return missingParts(terms).stream()
                .reduce((some, next) -> some + ", " + next)
                .map(missing -> "no points are entered yet for " + missing);
    }

    public boolean isTooLate(LearnerTerms terms) {
        BigDecimal days = terms.lateDays.orElse(BigDecimal.ZERO);
        return late.maxDays()
                .filter(most -> days.compareTo(BigDecimal.valueOf(most)) > 0)
                .isPresent();
    }

    public List<String> missingParts(LearnerTerms terms) {
        return parts.keySet().stream()
                .filter(part -> Work.ofPart(part).isEmpty() && !terms.parts.containsKey(part))
                .toList();
    }

    /** Requires that the instructor has set the mark, or that {@link #whyNoMark} is empty. */
    public Mark mark(Function<Work, Score> scores, LearnerTerms terms) {
        return mark(scores, terms, terms.corrections);
    }

    /** The mark of code that is on time, if the mark's other parts have full points. */
    public static Mark markOfCode(GradeReport report) {
        CourseTerms course = report.lab().terms();
        MarkingScheme scheme = new MarkingScheme(
                Work.CODE,
                report.lab().passMark(),
                course.parts(),
                LatePolicy.DEFAULT,
                course.maxIfNotPassed().map(Points::of));
        LearnerTerms terms = new LearnerTerms();
        course.parts().forEach((part, points) -> terms.parts.put(part, new Correction(Points.of(points), "")));
        return scheme.mark(work -> work == Work.CODE ? Score.of(report) : Score.of(FULL, ""), terms);
    }

    /** What {@link #mark} would be if the instructor had neither added nor deducted points. */
    public Mark markWithoutCorrections(Function<Work, Score> scores, LearnerTerms terms) {
        return mark(scores, terms, List.of());
    }

    /** Computes the mark and its account: the lines that explain the calculation to the learner. */
    private Mark mark(Function<Work, Score> scores, LearnerTerms terms, List<Correction> corrections) {
        Score score = scores.apply(work);
        List<String> account = new ArrayList<>();
        if (terms.mark.isPresent()) {
            account.add("set by your instructor: " + terms.mark.get().reason());
            return explainedMark(score, terms.mark.get().points(), Optional.empty(), Optional.empty(), account);
        }
        Points earned = earned(scores, terms, account);
        Points total = earned.minus(penalty(earned, terms, account));
        for (Correction correction : corrections) {
            total = total.plus(correction.points());
            account.add(correction.toString());
        }
        // An obstacle is a reason why the code cannot pass. Added points remove it if the code could not be graded.
        Optional<String> obstacle = score.obstacle()
                .filter(any -> parts.isEmpty() || parts.containsKey("code"))
                .filter(any -> score.graded()
                        || corrections.stream().noneMatch(one -> one.points().tenths() > 0));
        Points clamped = new Points(Math.max(0, Math.min(FULL.tenths(), total.tenths())));
        Optional<Points> appliedCap = cap.filter(most -> !passes(clamped, obstacle) && most.compareTo(clamped) < 0);
        // earned() and penalty() add to the account. If it has only the score, there is nothing to explain.
        if (parts.isEmpty() && account.size() == 1 && appliedCap.isEmpty()) {
            return new Mark(total, total, passes(total, obstacle), score.result(), List.of(), false);
        }
        if (!clamped.equals(total)) {
            account.add("a mark stays between 0 and 100");
        }
        return explainedMark(score, clamped, obstacle, appliedCap, account);
    }

    private Points earned(Function<Work, Score> scores, LearnerTerms terms, List<String> account) {
        if (parts.isEmpty()) {
            account.add(scores.apply(work).summand());
            return scores.apply(work).points();
        }
        Points earned = Points.ZERO;
        for (String part : parts.keySet()) {
            BigDecimal worth = BigDecimal.valueOf(parts.get(part));
            Correction share = Work.ofPart(part)
                    .map(scores)
                    .map(score -> new Correction(score.points().percent(worth), "score " + score.points() + " of 100"))
                    .orElseGet(() -> terms.parts.get(part));
            account.add(part + ": " + share.points() + " of " + worth + inParentheses(share.reason()));
            earned = earned.plus(share.points());
        }
        return earned;
    }

    private Points penalty(Points earned, LearnerTerms terms, List<String> account) {
        terms.extension.ifPresent(until -> account.add("extension until " + until + inParentheses(terms.lateReason)));
        String reason = terms.extension.isEmpty() ? inParentheses(terms.lateReason) : "";
        if (!terms.isLate()) {
            if (!reason.isEmpty() || terms.hasAdjustedDays) {
                account.add("counts as on time" + reason);
            }
            return Points.ZERO;
        }
        terms.handInTime.ifPresent(
                time -> account.add("hand-in time: " + time.toLocalDate() + " " + time.toLocalTime()));
        BigDecimal days = terms.lateDays.orElseThrow();
        BigDecimal cost = days.multiply(late.perDay());
        Points penalty = late.percent() ? earned.percent(cost.min(BigDecimal.valueOf(100))) : Points.of(cost);
        String rate = late.percent() ? ", " + late.perDay() + "% of " + earned + " for each day" : "";
        account.add(new Correction(Points.ZERO.minus(penalty), lateness(days) + reason + rate).toString());
        return penalty;
    }

    private Mark explainedMark(
            Score score, Points total, Optional<String> obstacle, Optional<Points> appliedCap, List<String> account) {
        boolean passed = passes(total, obstacle);
        Points points = appliedCap.orElse(total);
        account.add(0, Mark.headline(points, passed));
        obstacle.ifPresent(why -> account.add("the code cannot pass, because " + why));
        appliedCap.ifPresent(most -> account.add("without a pass, the mark is at most " + most));
        return new Mark(
                score.points(),
                points,
                passed,
                String.join("; ", account),
                List.copyOf(account),
                appliedCap.isPresent());
    }

    private boolean passes(Points points, Optional<String> obstacle) {
        return points.compareTo(Points.of(passMark)) >= 0 && obstacle.isEmpty();
    }

    private static String inParentheses(String reason) {
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    public static String lateness(BigDecimal days) {
        BigDecimal rounded = days.setScale(2, RoundingMode.HALF_UP);
        String shown = (rounded.signum() == 0 ? days.round(new MathContext(1)) : rounded)
                .stripTrailingZeros()
                .toPlainString();
        return shown + (shown.equals("1") ? " day late" : " days late");
    }
}
