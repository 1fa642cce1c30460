/** The immutable facts that marks are decided from: who handed in what and when, the policy, and the entries. */
package gossipkit.grading.gradebook.ledger;
