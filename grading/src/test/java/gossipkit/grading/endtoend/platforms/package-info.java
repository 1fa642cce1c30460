/** Runs the packages for platforms with their own scripts. */
package gossipkit.grading.endtoend.platforms;
