/** The experiments in the debrief of the lab {@code @lab@}. */
package gossipkit.tests.@lab@.debrief;
