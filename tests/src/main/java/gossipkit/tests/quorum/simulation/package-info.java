/** Serves {@code kit simulate} for the lab "quorum": one broadcast in a group with liars. */
package gossipkit.tests.quorum.simulation;
