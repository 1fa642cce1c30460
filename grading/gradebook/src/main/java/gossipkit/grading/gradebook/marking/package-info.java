/** Reads the instructor's adjustments of marks, and late days. */
package gossipkit.grading.gradebook.marking;
