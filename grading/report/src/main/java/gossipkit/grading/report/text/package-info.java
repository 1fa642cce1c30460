/** Writes a grade for the terminal and as JSON. */
package gossipkit.grading.report.text;
