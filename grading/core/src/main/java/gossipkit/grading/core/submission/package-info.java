/** Finds the sources of a subject in folders and archives, compiles them and loads the classes. */
package gossipkit.grading.core.submission;
