/** The format of the frames and values in a pipe. The sandbox gets it, so it uses only the JDK and the API types. */
package gossipkit.grading.remote.wire;
