/** The wire format of the pipe to the sandbox. This code runs there too, so it uses only the JDK and the API types. */
package gossipkit.grading.remote.wire;
