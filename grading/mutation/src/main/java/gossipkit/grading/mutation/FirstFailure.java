package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.FailureGroup;
import java.util.Optional;

/**
 * The failure that a learner with a mutant's mistake would read first, if all guarantees held.
 *
 * @param item the id of its item
 * @param rule the id of the rule that it names; empty if it names none, as after an exception
 * @param lineFound whether a line with the mistake is among its suspects; a grade that explains nothing has none
 */
public record FirstFailure(String item, Optional<String> rule, boolean lineFound) {

    static FirstFailure of(FailureGroup group, boolean lineFound) {
        return new FirstFailure(group.item().item().id(), group.rule().map(Rule::id), lineFound);
    }

    /** {@code P4 in ping_ack}. */
    @Override
    public String toString() {
        return rule.orElse("no rule") + " in " + item;
    }
}
