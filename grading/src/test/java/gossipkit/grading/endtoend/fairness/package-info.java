/** A second opinion on each lost point: correct designs must lose none. */
package gossipkit.grading.endtoend.fairness;
