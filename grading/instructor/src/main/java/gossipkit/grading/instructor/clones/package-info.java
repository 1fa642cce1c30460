/** Reads submissions that are git clones, and chooses the commit that a batch grades. */
package gossipkit.grading.instructor.clones;
