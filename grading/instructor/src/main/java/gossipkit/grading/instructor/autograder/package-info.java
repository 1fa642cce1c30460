/** Marks one upload inside the package for a platform. */
package gossipkit.grading.instructor.autograder;
