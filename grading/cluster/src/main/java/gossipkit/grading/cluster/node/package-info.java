/** Runs a member of the flagship lab in a real cluster, with its HTTP pages and metrics. */
package gossipkit.grading.cluster.node;
