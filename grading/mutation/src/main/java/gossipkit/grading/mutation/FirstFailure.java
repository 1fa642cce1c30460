package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.FailureGroup;
import java.util.Optional;

/**
 * The first failure in a mutant's report, ignoring guarantees. A learner with the same bug would read it first.
 *
 * @param item the id of the failure's task
 * @param rule the id of the rule that the failure names; empty if there is none, as after an exception
 * @param lineFound whether the suspicious lines include a mutated line; false if the grade does not explain failures
 */
public record FirstFailure(String item, Optional<String> rule, boolean lineFound) {

    static FirstFailure of(FailureGroup group, boolean lineFound) {
        return new FirstFailure(group.item().item().id(), group.rule().map(Rule::id), lineFound);
    }

    @Override
    public String toString() {
        return rule.orElse("no rule") + " in " + item;
    }
}
