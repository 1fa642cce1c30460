/** The checks of the lab {@code sketch}, one class for each item. */
package gossipkit.tests.sketch;
