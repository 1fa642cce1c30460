/** Your code: {@link gossipkit.exercise.@lab@.@Lab@Member} and your helper classes. */
package gossipkit.exercise.@lab@;
