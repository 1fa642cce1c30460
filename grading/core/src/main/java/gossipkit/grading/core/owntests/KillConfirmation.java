package gossipkit.grading.core.owntests;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * How often a learner's test is rerun before its kills earn points. Runs on the mutants and on their correct original
 * are shuffled, and the test must fail in exactly the runs on a mutant. A test that fails at random, or counts its
 * runs, must guess one of C(onMutant + onOriginal, onMutant) orders.
 *
 * @param onMutant the number of runs on each mutant
 * @param onOriginal the number of runs on the original, which all mutants share
 */
record KillConfirmation(int onMutant, int onOriginal) {

    /** The odds against earning a mutant by luck, for all tests of a learner together. */
    static final long ODDS = 1_000_000;

    private static final int ON_MUTANT_MIN = 4;
    private static final int ON_MUTANT_MAX = 16;

    /**
     * The confirmation with the fewest runs that reaches {@link #ODDS}.
     *
     * @param mutants how many mutants the test seems to kill
     * @param tests how many tests the learner has: each is one more attempt to guess
     */
    static KillConfirmation of(int mutants, int tests) {
        KillConfirmation best = null;
        for (int onMutant = ON_MUTANT_MIN; onMutant <= ON_MUTANT_MAX; onMutant++) {
            KillConfirmation next = new KillConfirmation(onMutant, 1);
            while (next.orders() <= ODDS * tests) {
                next = new KillConfirmation(onMutant, next.onOriginal + 1);
            }
            best = best == null || next.runs(mutants) < best.runs(mutants) ? next : best;
        }
        return best;
    }

    /** The number of possible orders of the runs on one mutant and on the original: a binomial coefficient. */
    long orders() {
        long orders = 1;
        for (int i = 1; i <= onMutant; i++) {
            orders = orders * (onOriginal + i) / i;
        }
        return orders;
    }

    int runs(int mutants) {
        return mutants * onMutant + onOriginal;
    }

    /** The runs in an order that a test cannot predict. The result of a reproducible test does not depend on it. */
    <T> List<T> secretOrder(List<T> mutants, T original) {
        List<T> runs = new ArrayList<>(Collections.nCopies(onOriginal, original));
        mutants.forEach(mutant -> runs.addAll(Collections.nCopies(onMutant, mutant)));
        Collections.shuffle(runs, new SecureRandom());
        return runs;
    }
}
