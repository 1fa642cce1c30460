/** The experiments in the debrief of the lab {@code versions}. */
package gossipkit.tests.versions.debrief;
