/**
 * The checks of the lab {@code seal}. {@code harness} sends messages to a gate, and has the model. {@code debrief} has
 * the experiments of the debrief.
 *
 * <p>A check lists its messages for {@code harness.Traffic}, or takes a random history from {@code harness.Histories}.
 * Each verdict is compared with that of the model, {@code harness.ExpectedGate}. For the first wrong one,
 * {@code harness.Diagnosis} names the clause. The {@code Referee} fails the check only for findings of the check's own
 * task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "S1.origin-and-payload"}.
 */
package gossipkit.tests.seal;
