/** The reference of the lab "@lab@", to be read after the deadline. */
package gossipkit.solution.@lab@;
