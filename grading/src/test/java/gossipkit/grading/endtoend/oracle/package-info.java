/** A second opinion on the verdicts: random runs that judge outcomes, and share no logic with the checks. */
package gossipkit.grading.endtoend.oracle;
