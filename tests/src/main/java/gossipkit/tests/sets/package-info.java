/**
 * The checks of the lab {@code sets}. {@code harness} runs replicas, and has the model. {@code debrief} has the
 * experiments of the debrief.
 *
 * <p>A check gives its steps to {@code harness.History}. After each step, {@code harness.Judge} compares the
 * {@code harness.Meaning} of a state with what it should be, and {@code harness.Clauses} names the broken clause. The
 * {@code Referee} fails the check only for findings of the check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "E2.element-is-in"}.
 */
package gossipkit.tests.sets;
