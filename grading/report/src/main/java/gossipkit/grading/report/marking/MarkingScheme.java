package gossipkit.grading.report.marking;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.Mark.Rule;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Computes each mark, in this order: the score, the limit without a pass, the parts, lateness, and corrections.
 *
 * @param work what the command grades
 * @param passMark in points of 100
 * @param parts the points that each part is worth; empty if the mark has no parts
 * @param limit the most that the score of {@code work} counts as if it does not pass
 */
public record MarkingScheme(
        Work work, int passMark, Map<String, Integer> parts, LatePolicy late, Optional<Points> limit) {

    private static final Points FULL = Points.of(100);
    private static final String STARTER = "it is the untouched starter";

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

    /** The limit for the mark of a lab; empty if the course switches it off. */
    public static Optional<Points> limitOf(int passMark, CourseTerms course) {
        return course.maxIfNotPassed()
                .or(() -> passMark == 0 ? Optional.empty() : Optional.of(passMark - 1))
                .map(Points::of)
                .filter(most -> !most.equals(FULL));
    }

    /** The mark of a lab's own score, before other parts, lateness and corrections. */
    public static Mark markOf(Lab lab, Score score) {
        return onTime(lab, Map.of()).mark(work -> score, MarkTerms.NONE);
    }

    /** The final mark of code that is on time, if the mark's other parts have full points. */
    public static Mark markWithFullParts(Lab lab, Score code) {
        Map<String, Integer> parts = lab.terms().parts();
        Map<String, Correction> full = new HashMap<>();
        parts.forEach((part, points) -> full.put(part, new Correction(Points.of(points), "")));
        MarkTerms terms = new MarkTerms(List.of(), full, Optional.empty(), Lateness.NONE);
        return onTime(lab, parts).mark(work -> work == Work.CODE ? code : Score.of(FULL, ""), terms);
    }

    private static MarkingScheme onTime(Lab lab, Map<String, Integer> parts) {
        return new MarkingScheme(
                Work.CODE, lab.passMark(), parts, LatePolicy.DEFAULT, limitOf(lab.passMark(), lab.terms()));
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
    public Optional<String> whyNoMark(MarkTerms terms) {
        if (isTooLate(terms.lateness())) {
            return Optional.of(lateness(terms.lateness().days()) + ", and the course accepts at most "
                    + late.maxDays().orElseThrow());
        }
        return missingParts(terms).stream()
                .reduce((some, next) -> some + ", " + next)
                .map(missing -> "no points are entered yet for " + missing);
    }

    public boolean isTooLate(Lateness lateness) {
        return late.maxDays()
                .filter(most -> lateness.days().compareTo(BigDecimal.valueOf(most)) > 0)
                .isPresent();
    }

    public List<String> missingParts(MarkTerms terms) {
        return parts.keySet().stream()
                .filter(part -> Work.ofPart(part).isEmpty() && !terms.parts().containsKey(part))
                .toList();
    }

    /** Requires that the instructor has set the mark, or that {@link #whyNoMark} is empty. */
    public Mark mark(Function<Work, Score> scores, MarkTerms terms) {
        return mark(scores, terms, terms.corrections());
    }

    /** What {@link #mark} would be if the instructor had neither added nor deducted points. */
    public Mark markWithoutCorrections(Function<Work, Score> scores, MarkTerms terms) {
        return mark(scores, terms, List.of());
    }

    /** Computes the mark and its account: the lines that explain the calculation to the learner. */
    private Mark mark(Function<Work, Score> scores, MarkTerms terms, List<Correction> corrections) {
        Score score = scores.apply(work);
        List<String> account = new ArrayList<>();
        if (terms.mark().isPresent()) {
            account.add("set by your instructor: " + terms.mark().get().reason());
            return explainedMark(score, terms.mark().get().points(), Optional.empty(), account, Rule.NONE, true);
        }
        Optional<String> obstacle = obstacleOf(score, corrections);
        Points unlimited = corrections.stream()
                .map(Correction::points)
                .reduce(earned(scores, terms, Rule.NONE, new ArrayList<>()), Points::plus);
        boolean isExempt = ruleFor(score) == Rule.LIMIT && passes(unlimited, obstacle);
        Rule rule = isExempt ? Rule.NONE : ruleFor(score);
        Points earned = earned(scores, terms, rule, account);
        if (isExempt) {
            account.add("the limit without a pass does not apply, since your other points make up for the score");
        }
        int linesOfScore = account.size();
        Points total = earned.minus(penalty(earned, terms.lateness(), account));
        for (Correction correction : corrections) {
            total = total.plus(correction.points());
            account.add(correction.toString());
        }
        boolean adjusted = !parts.isEmpty() || account.size() > linesOfScore;
        if (!adjusted && total.equals(score.points())) {
            String remark = score.result() + (rule == Rule.STARTER ? "; " + STARTER : "");
            return new Mark(total, total, passes(total, obstacle), remark, List.of(), rule, false);
        }
        Points clamped = new Points(Math.max(0, Math.min(FULL.tenths(), total.tenths())));
        if (!clamped.equals(total)) {
            account.add("a mark stays between 0 and 100");
        }
        return explainedMark(score, clamped, obstacle, account, rule, adjusted);
    }

    private boolean isWorkPartOfMark() {
        return parts.isEmpty() || parts.keySet().stream().map(Work::ofPart).anyMatch(Optional.of(work)::equals);
    }

    /** Why the code cannot pass, whatever the points are. Added points remove this if it could not be graded. */
    private Optional<String> obstacleOf(Score score, List<Correction> corrections) {
        return (score.isStarter() && passMark > 0 ? Optional.of(STARTER) : score.obstacle())
                .filter(any -> isWorkPartOfMark())
                .filter(any -> score.graded()
                        || corrections.stream().noneMatch(one -> one.points().tenths() > 0));
    }

    private Rule ruleFor(Score score) {
        if (!isWorkPartOfMark()) {
            return Rule.NONE;
        } else if (score.isStarter()) {
            return Rule.STARTER;
        }
        boolean exceedsLimit = limitFor(score).compareTo(score.points()) < 0;
        return exceedsLimit && !score.passes(passMark) ? Rule.LIMIT : Rule.NONE;
    }

    private Points limitFor(Score score) {
        return limit.orElse(FULL).percent(score.maxPoints());
    }

    /** What a score counts as, and why. The reason is empty if the score counts in full. */
    private Correction counted(Score score, Rule rule) {
        return switch (rule) {
            case NONE -> new Correction(score.points(), "");
            case LIMIT -> new Correction(limitFor(score), "without a pass, it counts as " + limitFor(score));
            case STARTER -> new Correction(Points.ZERO, "the untouched starter counts as 0");
        };
    }

    private Points earned(Function<Work, Score> scores, MarkTerms terms, Rule rule, List<String> account) {
        if (parts.isEmpty()) {
            Correction counted = counted(scores.apply(work), rule);
            account.add(scores.apply(work).summand() + inParentheses(counted.reason()));
            return counted.points();
        }
        Points earned = Points.ZERO;
        for (String part : parts.keySet()) {
            BigDecimal worth = BigDecimal.valueOf(parts.get(part));
            Correction share = Work.ofPart(part)
                    .map(scored -> shareOf(scores.apply(scored), scored == work ? rule : Rule.NONE, worth))
                    .orElseGet(() -> terms.parts().get(part));
            account.add(part + ": " + share.points() + " of " + worth + inParentheses(share.reason()));
            earned = earned.plus(share.points());
        }
        return earned;
    }

    private Correction shareOf(Score score, Rule rule, BigDecimal worth) {
        Correction counted = counted(score, rule);
        String reason = counted.reason().isEmpty() ? "" : ", but " + counted.reason();
        return new Correction(counted.points().percent(worth), "score " + score.points() + " of 100" + reason);
    }

    private Points penalty(Points earned, Lateness lateness, List<String> account) {
        lateness.extension()
                .ifPresent(until -> account.add("extension until " + until + inParentheses(lateness.reason())));
        String reason = lateness.extension().isEmpty() ? inParentheses(lateness.reason()) : "";
        if (!lateness.isLate()) {
            if (!reason.isEmpty() || lateness.isAdjusted()) {
                account.add("counts as on time" + reason);
            }
            return Points.ZERO;
        }
        lateness.handInTime()
                .ifPresent(time -> account.add("hand-in time: " + time.toLocalDate() + " " + time.toLocalTime()));
        BigDecimal days = lateness.days();
        BigDecimal cost = days.multiply(late.perDay());
        Points penalty = late.percent() ? earned.percent(cost.min(BigDecimal.valueOf(100))) : Points.of(cost);
        String rate = late.percent() ? ", " + late.perDay() + "% of " + earned + " for each day" : "";
        account.add(new Correction(Points.ZERO.minus(penalty), lateness(days) + reason + rate).toString());
        return penalty;
    }

    private Mark explainedMark(
            Score score, Points total, Optional<String> obstacle, List<String> account, Rule rule, boolean adjusted) {
        boolean passed = passes(total, obstacle);
        account.add(0, Mark.headline(total, passed));
        obstacle.ifPresent(why -> account.add("the code cannot pass, because " + why));
        return new Mark(
                score.points(), total, passed, String.join("; ", account), List.copyOf(account), rule, adjusted);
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
