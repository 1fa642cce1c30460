package gossipkit.tests.sketch;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.tests.sketch.history.Workload;
import net.jqwik.api.Example;

/**
 * Checks the guarantees of the lab "sketch". The seed chooses only the salt, a number that goes into every hash. The
 * rules fix every bit, and a test shows that the reference passes with all {@link Workload#SALTS} salts.
 */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    @Example
    @Check(rules = {})
    void addedItemsAreFound() {
        workload().demandNoFalseNegative();
    }

    @Example
    @Check(rules = {})
    void falsePositivesAreRare() {
        workload().demandFewFalsePositives();
    }

    @Example
    @Check(rules = {})
    void theEstimateIsNear() {
        workload().demandNearEstimates();
    }

    @Example
    @Check(rules = {})
    void gossipKeepsTheCount() {
        workload().demandSameEstimateAfterGossip();
    }

    @Example
    @Check(rules = {})
    void addedItemsAreFoundWithDigest() {
        workload().demandNoFalseNegativeWithDigest();
    }

    @Example
    @Check(rules = {})
    void theEstimateIsNearWithDigest() {
        workload().demandSameEstimateAfterDigest();
    }

    /** The subject chooses the salts. Even at a 2 % rate, the chance of over 25 false hits in 200 is below 1e-11. */
    @Example
    @Check(
            rules = {},
            falseAlarm = 1e-11)
    void falsePositivesAreRareWithDigest() {
        workload().demandFewFalsePositivesWithDigest();
    }

    private static Workload workload() {
        return new Workload(Math.floorMod(Subject.seedFor("sketch workload"), Workload.SALTS));
    }
}
