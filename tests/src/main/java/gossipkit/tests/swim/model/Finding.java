package gossipkit.tests.swim.model;

import gossipkit.tests.RuleBroken;

/**
 * A broken rule.
 *
 * @param clause what is broken
 * @param expected what it demands here, as the end of a sentence that begins with "expected"
 * @param found what happened instead
 * @param diverged whether the member is now in another state than the model, so that nothing more can be judged
 */
public record Finding(Clause clause, String expected, String found, boolean diverged) {

    /** As the failure of a check. */
    public RuleBroken asFailure() {
        return new RuleBroken(clause.rule(), expected, found);
    }
}
