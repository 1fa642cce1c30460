/** Finds out which mutants of a correct class the checks kill, and where a survivor answers differently. */
package gossipkit.grading.core.analysis;
