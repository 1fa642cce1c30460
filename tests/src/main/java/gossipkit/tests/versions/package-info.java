/**
 * The checks of the lab {@code versions}. {@code harness} runs clients and replicas, and has the model. {@code debrief}
 * has the experiments of the debrief.
 *
 * <p>A check gives its steps to {@code harness.History}. The model, {@code harness.Past}, knows what each replica
 * should hold. {@code harness.RegisterChecker} compares a register with that, and {@code harness.Clauses} names the
 * broken clause. The {@code Referee} fails the check only for findings of the check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "E1.name-is-new"}.
 */
package gossipkit.tests.versions;
