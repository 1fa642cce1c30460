/** Turns the grades of a batch into the gradebook: {@code reading} fills a ledger, {@code decision} marks, {@code export} writes. */
package gossipkit.grading.gradebook;
