/**
 * The checks of the lab {@code repair}. {@code harness} runs replicas, and has the model. {@code debrief} has the
 * experiments of the debrief, and {@code viva} has the scenes of the oral exam.
 *
 * <p>A check calls {@code harness.Replicas}, or lets {@code harness.History} play random steps.
 * {@code harness.ExpectedAnswer} judges each answer, and {@code harness.ExpectedHashes} each hash.
 * {@code harness.Clauses} names the clause for wrong contents. The {@code Referee} fails the check only for findings of
 * the check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "M1.every-key-is-held"}.
 * Where several rules share a clause, the code has only its end, as in {@code ".all-that-differs"}.
 */
package gossipkit.tests.repair;
