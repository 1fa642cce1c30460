package gossipkit.tests.sketch;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.tests.sketch.history.Workload;
import net.jqwik.api.Example;

/**
 * What a sketch is for. The seed chooses only the salt, and the rules fix every bit for each salt. So no luck is left
 * once the reference keeps the guarantees with all {@link Workload#SALTS} salts, which a test of the solution shows.
 */
@Checks(Checks.GUARANTEES)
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

    /** The class chooses the salts. Even at a rate of 2 %, a digest hides over 25 of 200 items less than once in 10^11. */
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
