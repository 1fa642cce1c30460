/**
 * The checks of the lab {@code rumour}. {@code harness} runs one member or a group, and has the model.
 * {@code simulation} serves {@code kit simulate}, and {@code viva} has the scenes of the oral exam.
 *
 * <p>A check calls a {@code harness.Member}, or lets {@code harness.Conversation} play random steps.
 * {@code harness.WatchedMember} shows each call to the model, {@code harness.ExpectedMember}, which reports the broken
 * clause. The {@code Referee} fails the check only for findings of the check's own task or rules.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "H1.news-is-delivered"}.
 */
package gossipkit.tests.rumour;
