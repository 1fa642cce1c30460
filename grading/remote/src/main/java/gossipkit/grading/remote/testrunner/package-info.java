/**
 * The process that runs a learner's own tests.
 *
 * <p>It holds no implementation: each call on a member goes to the grader. Nothing here may
 * use anything of the grader but {@code remote.host}, {@code remote.wire} and {@code remote.client}.
 */
package gossipkit.grading.remote.testrunner;
