/** Reads submissions that are git clones, and lists the commits that may count, with their times. */
package gossipkit.grading.instructor.clones;
