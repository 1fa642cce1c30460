/**
 * Calls members that live in another process as if they lived in this one.
 *
 * <p>Nothing here may use anything but {@code remote.host}, {@code remote.wire}, the JDK and the vocabulary: learners'
 * own tests use it in the sandbox.
 */
package gossipkit.grading.remote.client;
