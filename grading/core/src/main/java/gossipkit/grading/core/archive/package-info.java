/** Unpacks untrusted archives into memory, in a child process with limits. */
package gossipkit.grading.core.archive;
