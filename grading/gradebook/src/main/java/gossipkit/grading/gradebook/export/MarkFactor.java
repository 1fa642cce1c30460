package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.report.marking.Correction;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The values that a final mark is computed from. {@link MarkChanges} compares them as text to explain a change. */
public enum MarkFactor {
    COMMIT("the best accepted commit counts", Rule.CANDIDATES),
    SCORE("score", Rule.SCORE),
    TESTS("score of the tests", Rule.SCORE),
    CAN_PASS("the code can pass", Rule.LIMIT),
    LATE_DAYS("late days", Rule.LATE_DAYS),
    LATE_COST("cost of a late day", Rule.PENALTY),
    MAX_DAYS("maxDays", Rule.TOO_LATE),
    POINTS("points in --adjust", Rule.POINTS),
    PARTS_BY_HAND("parts in --adjust", Rule.PARTS),
    MARK("mark in --adjust", Rule.MARK),
    PARTS("parts of the course", Rule.PARTS),
    PASS_MARK("pass mark", Rule.LIMIT),
    LIMIT("limit without a pass", Rule.LIMIT),
    STARTER("the untouched starter counts as 0", Rule.STARTER),
    /** A limit that has lowered the whole sum. Only the records of releases up to 1.9.0 have it. */
    CAP("the limit now applies only to the score of code that does not pass", Rule.LIMIT);

    private final String words;
    private final Rule rule;

    MarkFactor(String words, Rule rule) {
        this.words = words;
        this.rule = rule;
    }

    Rule rule() {
        return rule;
    }

    static Map<MarkFactor, String> of(Policy policy, Decision decision) {
        MarkingScheme scheme = policy.scheme();
        MarkTerms terms = decision.terms();
        Function<Work, Optional<Score>> scores =
                work -> Optional.ofNullable(decision.scores().get(work));
        Map<MarkFactor, String> factors = new EnumMap<>(MarkFactor.class);
        scores.apply(scheme.work()).ifPresent(score -> {
            factors.put(SCORE, score.points().toString());
            factors.put(CAN_PASS, score.obstacle().isEmpty() ? "yes" : "no");
        });
        scores.apply(Work.TESTS)
                .filter(any -> scheme.hasTestsPart())
                .ifPresent(score -> factors.put(TESTS, score.points().toString()));
        if (terms.lateness().isLate()) {
            LatePolicy late = scheme.late();
            factors.put(LATE_DAYS, plain(terms.lateness().days()));
            factors.put(LATE_COST, plain(late.perDay()) + (late.percent() ? "%" : ""));
            factors.put(MAX_DAYS, late.maxDays().map(String::valueOf).orElse("none"));
        }
        terms.corrections().stream()
                .map(Correction::points)
                .reduce(Points::plus)
                .ifPresent(sum -> factors.put(POINTS, sum.toString()));
        new TreeMap<>(terms.parts())
                .forEach((part, share) -> factors.merge(PARTS_BY_HAND, part + " " + share.points(), MarkFactor::join));
        new TreeMap<>(scheme.parts())
                .forEach((part, worth) -> factors.merge(PARTS, part + " " + worth, MarkFactor::join));
        terms.mark().ifPresent(set -> factors.put(MARK, set.points().toString()));
        if (policy.deadline().isPresent()) {
            decision.version().ifPresent(version -> factors.put(COMMIT, version.toString()));
        }
        factors.put(PASS_MARK, Integer.toString(scheme.passMark()));
        decision.mark().ifPresent(mark -> {
            if (mark.rule() == Mark.Rule.LIMIT) {
                factors.put(LIMIT, scheme.limit().orElseThrow().toString());
            } else if (mark.rule() == Mark.Rule.STARTER && mark.score().tenths() > 0) {
                factors.put(STARTER, "yes");
            }
        });
        return factors;
    }

    /** Whether this factor differs between two runs, in a way that affects the learner's result. */
    boolean explains(RecordedMark old, RecordedMark now) {
        boolean noMarkSetByHand = !MARK.isIn(old) && !MARK.isIn(now);
        boolean inBoth = isIn(old) && isIn(now);
        boolean bothMarked = old.hasMark() && now.hasMark();
        boolean passDiffers = bothMarked && old.passed() != now.passed();
        boolean isRelevant = switch (this) {
            case MARK -> true;
            case PASS_MARK -> passDiffers;
            case CAN_PASS -> noMarkSetByHand && passDiffers;
            case LATE_COST -> noMarkSetByHand && inBoth && bothMarked;
            case MAX_DAYS -> noMarkSetByHand && inBoth && !bothMarked;
            case LIMIT ->
                noMarkSetByHand
                        && bothMarked
                        && !(CAP.isIn(old) && CAP.valueIn(old).equals(valueIn(now)));
            case COMMIT ->
                noMarkSetByHand
                        && isIn(now)
                        && now.hasMark()
                        && (SCORE.explains(old, now) || LATE_DAYS.explains(old, now));
            case STARTER -> noMarkSetByHand && isIn(now);
            case CAP -> noMarkSetByHand && bothMarked && !stepsAfterLimit(now).isEmpty();
            default -> noMarkSetByHand;
        };
        return isRelevant && !valueIn(old).equals(valueIn(now));
    }

    /** The change of a factor that {@link #explains} a mark, in words. */
    String change(RecordedMark old, RecordedMark now) {
        if (this == COMMIT) {
            return words + ": " + valueIn(now);
        } else if (this == LIMIT && !isIn(old)) {
            return "no pass limits the code to " + plain(new BigDecimal(valueIn(now)))
                    + (LATE_DAYS.isIn(now) ? ", before late days are deducted" : "");
        } else if (this == CAP && LIMIT.isIn(now)) {
            return String.join("; ", stepsAfterLimit(now));
        }
        return this == STARTER || this == CAP ? words : words + ": " + valueIn(old) + " -> " + valueIn(now);
    }

    /** The steps of that mark which came before a {@link #CAP}. */
    private static List<String> stepsAfterLimit(RecordedMark now) {
        return Stream.of(
                        Map.entry(PARTS, "the parts are now added after the limit"),
                        Map.entry(LATE_DAYS, "late days are now deducted after the limit"),
                        Map.entry(POINTS, "points in --adjust now count after the limit"))
                .filter(step -> step.getKey().isIn(now))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Whether it can explain a change from a mark of which only the score was recorded. */
    boolean needsOnlyOldScore() {
        return this == COMMIT || this == SCORE || this == LIMIT || this == STARTER;
    }

    boolean comesFromGrading() {
        return this == SCORE || this == TESTS || this == CAN_PASS;
    }

    private boolean isIn(RecordedMark mark) {
        return mark.factors().containsKey(this);
    }

    private String valueIn(RecordedMark mark) {
        return mark.factors().getOrDefault(this, "none");
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static String join(String some, String next) {
        return some + ", " + next;
    }
}
