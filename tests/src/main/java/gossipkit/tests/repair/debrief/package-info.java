/** The experiments in the debrief of the lab {@code repair}. */
package gossipkit.tests.repair.debrief;
