/**
 * Hides from learners' own tests which implementation they call.
 *
 * <p>These classes run in the process of the implementation, and may use nothing but the JDK and the vocabulary.
 */
package gossipkit.grading.remote.disguise;
