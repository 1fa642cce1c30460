/**
 * The checks of the lab {@code swim}. {@code harness} runs one member or a cluster, {@code history} says what happens
 * to a member, and {@code model} judges it. {@code simulation} serves {@code kit simulate}, {@code viva} has the scenes
 * of the oral exam, and {@code hidden} is for hidden checks.
 *
 * <p>A check writes a {@code history.Scene}, or takes a random history from {@code history.Histories}.
 * {@code history.WatchedMember} makes each call, and shows it to {@code model.Model}. Each part of the model, such as
 * {@code model.NewsQueue}, watches a few rules and reports a {@code model.Clause}. The {@code Referee} fails the check
 * only for findings of the check's own task or rules. Other checks, such as {@code ClassicMistakeChecks}, assert their
 * claim without the model.
 *
 * <p>The model spells a clause of {@code lab.yaml} in capitals with underscores: {@code P4.number-of-relays} is
 * {@code Clause.P4_NUMBER_OF_RELAYS}. Checks use the id itself. {@code git grep -i P4.number.of.relays} finds both.
 */
package gossipkit.tests.swim;
