/** Marks one upload inside the autograder package that runs on a platform such as Gradescope. */
package gossipkit.grading.instructor.autograder;
