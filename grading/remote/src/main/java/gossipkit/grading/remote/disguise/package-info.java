/**
 * Hides from learners' own tests which implementation they call.
 *
 * <p>These classes run in the grader, beside the implementation. They know a lab only by its interface, and may use nothing
 * of the grader but {@code remote.host} and {@code remote.wire}.
 */
package gossipkit.grading.remote.disguise;
