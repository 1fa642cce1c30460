/** The rules of the lab {@code sketch} as a model that watches a run, and the drawings with which it explains a failure. */
package gossipkit.tests.sketch.model;
