/** The commands that instructors run. */
package gossipkit.grading.instructor.cli;
