/** The experiments in the debrief of the lab {@code sketch}. */
package gossipkit.tests.sketch.debrief;
