/**
 * The checks of the lab {@code broadcast}. {@code harness} runs one member or a cluster, and has the model.
 * {@code simulation} serves {@code kit simulate}, and {@code viva} has the scenes of the oral exam.
 *
 * <p>A check gives its steps to {@code harness.History}. That compares each call with the model,
 * {@code harness.ExpectedMember}, and {@code harness.Clauses} names the broken clause. The {@code Referee} fails the
 * check only for findings of the check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "P1.new-peer-is-eager"}.
 * Where several rules share a clause, the code has only its end, as in {@code ".both-ends-agree"}.
 */
package gossipkit.tests.broadcast;
