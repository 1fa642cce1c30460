/** The checks of the lab "@lab@", a class for each task. The card says what they are worth. */
package gossipkit.tests.@lab@;
