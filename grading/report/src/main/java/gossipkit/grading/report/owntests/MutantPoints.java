package gossipkit.grading.report.owntests;

import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.report.owntests.OwnTestsReport.MutantScore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * What each mutant is worth, by a fixed table of how many checks killed it. One that at most 2 killed has three shares of
 * 100 points, one that at most 5 kill has two, any other has one: also one that has no line in the table.
 */
public final class MutantPoints {

    /** In place of the number of checks: tests are not graded by that mutant. */
    public static final int LEFT_OUT = 0;

    private static final int RARE_MAX = 2;
    private static final int UNCOMMON_MAX = 5;

    /** The rule, for a reader of the report. */
    public static final String RULE = "a fixed table gives each mutant a number of checks. It has 3 shares of the 100"
            + " points if that is at most " + RARE_MAX + ", 2 shares if at most " + UNCOMMON_MAX + ", else 1";

    private static final int ALL_TENTHS = 1_000;

    private final Map<String, Integer> checksOfMutant;

    /** @param checksOfMutant how many of the kit's checks kill each mutant, by its id */
    public MutantPoints(Map<String, Integer> checksOfMutant) {
        this.checksOfMutant = Map.copyOf(checksOfMutant);
    }

    /** How many of the kit's checks kill it; empty if the table does not say. */
    public OptionalInt checks(KnownMutant mutant) {
        Integer checks = checksOfMutant.get(mutant.id());
        return checks == null ? OptionalInt.empty() : OptionalInt.of(checks);
    }

    /** Whether tests are graded by it. */
    public boolean counts(KnownMutant mutant) {
        return !checks(mutant).equals(OptionalInt.of(LEFT_OUT));
    }

    /** The points of each, rounded for display. A score adds shares instead. */
    public Map<String, Points> of(List<KnownMutant> mutants) {
        int all = mutants.stream()
                .map(this::checks)
                .mapToInt(MutantPoints::shares)
                .sum();
        Map<String, Points> points = new LinkedHashMap<>();
        mutants.forEach(mutant -> points.put(mutant.id(), worth(shares(checks(mutant)), all)));
        return points;
    }

    /** What each of those mutants is worth, and which tests have killed or reached it. */
    public List<MutantScore> scores(List<KnownMutant> mutants, TestResults results) {
        Map<String, Points> worth = of(mutants);
        return mutants.stream()
                .map(mutant -> new MutantScore(
                        mutant,
                        checks(mutant),
                        worth.get(mutant.id()),
                        names(results, test -> test.kills().contains(mutant.id())),
                        names(results, test -> test.reaches().contains(mutant.id())),
                        names(results, test -> test.disputed().contains(mutant.id()))))
                .toList();
    }

    private static List<String> names(TestResults results, Predicate<OwnTestResult> which) {
        return results.tests().stream().filter(which).map(OwnTestResult::name).toList();
    }

    public static Points worth(int shares, int all) {
        return shares == 0 ? Points.ZERO : new Points((int) Math.round((double) ALL_TENTHS * shares / all));
    }

    static int shares(OptionalInt killingChecks) {
        int checks = killingChecks.orElse(Integer.MAX_VALUE);
        return checks <= RARE_MAX ? 3 : checks <= UNCOMMON_MAX ? 2 : 1;
    }
}
