/**
 * The checks of the lab {@code seal}. {@code harness} sends messages to a gate, and has the model. Here a gate is the
 * learner's {@code Seal}, and a verdict is its answer to a message. {@code debrief} has the debrief's experiments.
 *
 * <p>A check lists its messages for {@code harness.Traffic}, or takes a random history from {@code harness.Histories}.
 * Each verdict is compared with that of the model, {@code harness.ExpectedGate}. For the first wrong one,
 * {@code harness.Diagnosis} names the clause. The {@code Referee} fails the check only for findings of the check's own
 * task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "S1.origin-and-payload"}.
 */
package gossipkit.tests.seal;
