/** The experiments in the debrief of the lab {@code sets}. */
package gossipkit.tests.sets.debrief;
