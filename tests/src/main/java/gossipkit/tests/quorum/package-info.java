/** The checks of the lab "quorum", one class for each item. */
package gossipkit.tests.quorum;
