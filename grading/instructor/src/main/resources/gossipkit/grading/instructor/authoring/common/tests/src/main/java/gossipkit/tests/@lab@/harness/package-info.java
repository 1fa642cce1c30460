/** The model of the lab "@lab@", and the histories that it judges. */
package gossipkit.tests.@lab@.harness;
