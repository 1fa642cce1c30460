/** Your code: {@link gossipkit.exercise.sketch.SetSketch} and your helper classes. */
package gossipkit.exercise.sketch;
