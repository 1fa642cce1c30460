/**
 * The files of a check in an imported lab. They are in memory, so they behave alike in every sandbox and on every system,
 * and no path leads to a file of the machine. Tests and submissions are rewritten to use these classes.
 */
package gossipkit.grading.remote.files;
