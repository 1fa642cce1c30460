/** Grades again at each save, and shows the result in the terminal. */
package gossipkit.grading.watch;
