/** Guesses which lines of a submission cause a failure, from what its failing and passing runs execute. */
package gossipkit.grading.core.suspects;
