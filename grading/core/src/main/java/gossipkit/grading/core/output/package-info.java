/** Writes the output of commands, so that nothing is lost that somebody has typed into it. */
package gossipkit.grading.core.output;
