/** Counts what happens in a simulated run: who believes what, how far news travels, what is sent and lost. */
package gossipkit.grading.cluster.metrics;
