package gossipkit.grading.gradebook;

import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.LearnerTerms.Correction;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The values that a final mark is computed from. {@link MarkChanges} compares them as text to explain a change. */
public enum MarkFactor {
    SCORE("score"),
    TESTS("score of the tests"),
    CAN_PASS("the code can pass"),
    LATE_DAYS("late days"),
    LATE_COST("cost of a late day"),
    MAX_DAYS("maxDays"),
    POINTS("points in --adjust"),
    PARTS_BY_HAND("parts in --adjust"),
    MARK("mark in --adjust"),
    PARTS("parts of the course"),
    PASS_MARK("pass mark"),
    CAP("lowered by maxIfNotPassed to");

    final String words;

    MarkFactor(String words) {
        this.words = words;
    }

    static Map<MarkFactor, String> of(
            MarkingScheme scheme, Function<Work, Optional<Score>> scores, LearnerTerms terms, LearnerResult result) {
        Map<MarkFactor, String> factors = new EnumMap<>(MarkFactor.class);
        scores.apply(scheme.work()).ifPresent(score -> {
            factors.put(SCORE, score.points().toString());
            factors.put(CAN_PASS, score.obstacle().isEmpty() ? "yes" : "no");
        });
        scores.apply(Work.TESTS)
                .filter(any -> scheme.hasTestsPart())
                .ifPresent(score -> factors.put(TESTS, score.points().toString()));
        if (terms.isLate()) {
            LatePolicy late = scheme.late();
            factors.put(LATE_DAYS, plain(terms.lateDays.orElseThrow()));
            factors.put(LATE_COST, plain(late.perDay()) + (late.percent() ? "%" : ""));
            factors.put(MAX_DAYS, late.maxDays().map(String::valueOf).orElse("none"));
        }
        terms.corrections.stream()
                .map(Correction::points)
                .reduce(Points::plus)
                .ifPresent(sum -> factors.put(POINTS, sum.toString()));
        new TreeMap<>(terms.parts)
                .forEach((part, share) -> factors.merge(PARTS_BY_HAND, part + " " + share.points(), MarkFactor::join));
        new TreeMap<>(scheme.parts())
                .forEach((part, worth) -> factors.merge(PARTS, part + " " + worth, MarkFactor::join));
        terms.mark.ifPresent(set -> factors.put(MARK, set.points().toString()));
        factors.put(PASS_MARK, Integer.toString(scheme.passMark()));
        result.mark()
                .filter(Mark::capped)
                .ifPresent(mark -> factors.put(CAP, mark.points().toString()));
        return factors;
    }

    /** Whether this factor differs between two runs, in a way that affects the learner's result. */
    boolean explains(RecordedMark old, RecordedMark now) {
        boolean noMarkSetByHand =
                !old.factors().containsKey(MARK) && !now.factors().containsKey(MARK);
        boolean inBoth = old.factors().containsKey(this) && now.factors().containsKey(this);
        boolean bothMarked = old.hasMark() && now.hasMark();
        boolean passDiffers = bothMarked && old.passed() != now.passed();
        boolean isRelevant = switch (this) {
            case MARK -> true;
            case PASS_MARK -> passDiffers;
            case CAN_PASS -> noMarkSetByHand && passDiffers;
            case LATE_COST -> noMarkSetByHand && inBoth && bothMarked;
            case MAX_DAYS -> noMarkSetByHand && inBoth && !bothMarked;
            default -> noMarkSetByHand;
        };
        return isRelevant && !valueIn(old).equals(valueIn(now));
    }

    boolean comesFromGrading() {
        return this == SCORE || this == TESTS || this == CAN_PASS;
    }

    String valueIn(RecordedMark mark) {
        return mark.factors().getOrDefault(this, "none");
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static String join(String some, String next) {
        return some + ", " + next;
    }
}
