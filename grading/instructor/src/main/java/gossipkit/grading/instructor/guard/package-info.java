/** Detects a broken course or lab before any mark is written, since it would affect the whole cohort. */
package gossipkit.grading.instructor.guard;
