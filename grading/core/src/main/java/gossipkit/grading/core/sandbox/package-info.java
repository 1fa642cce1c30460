/**
 * Compiles and runs untrusted submissions in processes that can be killed.
 *
 * <p>The checks, the seeds and the points stay in the grader. What comes over the pipe is data, and none of it is
 * believed.
 */
package gossipkit.grading.core.sandbox;
