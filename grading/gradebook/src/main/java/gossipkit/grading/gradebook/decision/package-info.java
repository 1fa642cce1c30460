/** Decides each learner's mark from the ledger and the grades. It reads no file, and changes nothing. */
package gossipkit.grading.gradebook.decision;
