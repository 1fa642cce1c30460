/**
 * The checks of the lab {@code quorum}. {@code history} says what happens to a member or a group, and {@code model}
 * judges a member. {@code attack} runs groups with liars for the guarantees. {@code simulation} serves
 * {@code kit simulate}, and {@code viva} has the scenes of the oral exam.
 *
 * <p>A check writes a {@code history.Scene}, or takes a random history from {@code history.Histories}.
 * {@code model.Player} compares each call with {@code model.Model}. For a mismatch, {@code model.Diagnosis} plays
 * simpler histories to find the task and the clause. The {@code Referee} fails the check only for findings of the
 * check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "S1.one-send-to-each"}.
 */
package gossipkit.tests.quorum;
