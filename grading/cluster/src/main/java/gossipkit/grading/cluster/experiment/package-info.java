/** Runs many simulations, to compare settings and to measure the common claims about gossip. */
package gossipkit.grading.cluster.experiment;
