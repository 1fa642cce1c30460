/** Starts child processes, exchanges frames with them, limits their CPU time, kills them, and pools workers. */
package gossipkit.grading.core.process;
