/** The experiments in the debrief of the lab {@code seal}. */
package gossipkit.tests.seal.debrief;
