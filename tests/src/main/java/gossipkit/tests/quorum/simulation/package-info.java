/** One broadcast in a group with liars, to be simulated and shown. */
package gossipkit.tests.quorum.simulation;
