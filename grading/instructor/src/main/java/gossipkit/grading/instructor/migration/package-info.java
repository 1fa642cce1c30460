/** Converts a results folder of an earlier release to today's records. No other package knows the earlier forms. */
package gossipkit.grading.instructor.migration;
