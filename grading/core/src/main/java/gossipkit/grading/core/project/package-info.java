/** Reads the folder of an imported lab, and builds the jar that the grader uses. */
package gossipkit.grading.core.project;
