/** Repeats a run in a JVM that waits for a debugger at the start of one call. */
package gossipkit.grading.debug;
