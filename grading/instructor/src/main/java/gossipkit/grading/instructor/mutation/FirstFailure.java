package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.FailureGroup;
import java.util.Optional;

/**
 * The failure that a learner with a mutant's mistake would read first.
 *
 * @param item the id of its item
 * @param rule the id of the rule that it names; empty if it names none, as after an exception
 */
public record FirstFailure(String item, Optional<String> rule) {

    static FirstFailure of(FailureGroup group) {
        return new FirstFailure(group.item().item().id(), group.rule().map(Rule::id));
    }

    /** {@code P4 in ping_ack}. */
    @Override
    public String toString() {
        return rule.orElse("no rule") + " in " + item;
    }
}
