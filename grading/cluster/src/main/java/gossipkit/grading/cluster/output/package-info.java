/** Writes a simulated run as text, JSON, CSV and an animated page. */
package gossipkit.grading.cluster.output;
