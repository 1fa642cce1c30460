/** Stops what would wrong a whole cohort, before any mark is written. */
package gossipkit.grading.instructor.guard;
