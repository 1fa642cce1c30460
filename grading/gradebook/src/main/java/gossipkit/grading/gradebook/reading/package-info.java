/** Reads a download, a roster and the instructor's tables into the ledger. */
package gossipkit.grading.gradebook.reading;
