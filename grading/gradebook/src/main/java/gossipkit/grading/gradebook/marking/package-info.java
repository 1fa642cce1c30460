/** Computes a final mark from scores, lateness and the instructor's adjustments. */
package gossipkit.grading.gradebook.marking;
