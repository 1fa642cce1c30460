/** What the launcher starts: the entry point of the jar, and the quick build after an edit of a lab. */
package gossipkit.grading.start;
