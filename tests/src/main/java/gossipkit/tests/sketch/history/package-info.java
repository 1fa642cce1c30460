/** Generates the random histories of the lab {@code sketch}. They hold only inputs; the model judges the results. */
package gossipkit.tests.sketch.history;
