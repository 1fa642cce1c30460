/** Prepares the class files of tests and of a submission to run in one JVM, as they do in an imported lab. */
package gossipkit.grading.core.linking;
