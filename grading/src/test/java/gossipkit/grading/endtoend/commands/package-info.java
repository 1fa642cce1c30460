/** Runs the commands as their users do. */
package gossipkit.grading.endtoend.commands;
