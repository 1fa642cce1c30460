/** Reads a scenario, and runs a cluster of a subject under its faults. */
package gossipkit.grading.cluster.simulation;
