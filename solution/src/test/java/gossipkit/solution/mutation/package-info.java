/** What PIT found, held against the list of exclusions. */
package gossipkit.solution.mutation;
