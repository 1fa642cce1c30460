/** Writes the random histories of the lab {@code sketch}. They say what happens; the model judges it. */
package gossipkit.tests.sketch.history;
