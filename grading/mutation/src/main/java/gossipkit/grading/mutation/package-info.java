/** Measures the checks with the known mutants and with PIT, and writes the mutation report. */
package gossipkit.grading.mutation;
