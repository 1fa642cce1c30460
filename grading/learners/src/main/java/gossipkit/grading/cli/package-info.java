/** The commands that learners run, and the entry point of {@code grading/kit}. */
package gossipkit.grading.cli;
