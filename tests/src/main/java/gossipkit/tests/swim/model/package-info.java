/**
 * The rules of SWIM as one monitor of a single member. {@link gossipkit.tests.swim.model.Model} sees each call and its
 * result, follows what the member must now hold, and reports each broken rule. It demands nothing that the instructions
 * leave unspecified: an effect is allowed from one instant on, and required only when all timers that are due have run.
 * {@link Clause} has the task of each finding; {@code MergeBlame} and {@code TimeoutBlame} choose the clause that a
 * wrong view breaks. Clusters, fair random choices, R2, D1, the bonus, essential checks and classic mistakes are
 * checked separately.
 */
package gossipkit.tests.swim.model;
