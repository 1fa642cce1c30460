/** The types of the lab "@lab@": what your class implements. */
package gossipkit.@lab@;
