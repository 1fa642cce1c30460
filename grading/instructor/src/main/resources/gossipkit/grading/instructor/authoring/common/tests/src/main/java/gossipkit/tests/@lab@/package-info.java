/** The checks of the lab "@lab@", a class for each item. The card says what they are worth. */
package gossipkit.tests.@lab@;
