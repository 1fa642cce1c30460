/** Your class for the lab "@lab@", and your helper classes. */
package gossipkit.exercise.@lab@;
