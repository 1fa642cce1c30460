/** The checks of the lab "@lab@". The card says what they are worth. */
package gossipkit.tests.@lab@;
