/** The data of a grade: outcomes, failures, points and replay tokens. */
package gossipkit.grading.core.result;
