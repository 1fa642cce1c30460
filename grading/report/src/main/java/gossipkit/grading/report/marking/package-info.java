/** Computes a final mark from scores, lateness and the instructor's adjustments. */
package gossipkit.grading.report.marking;
