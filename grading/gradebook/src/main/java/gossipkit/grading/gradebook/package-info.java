/** Turns the grades of a batch into the gradebook. */
package gossipkit.grading.gradebook;
