/** The report on a cohort: its scores, shared mistakes and similar sources. */
package gossipkit.grading.instructor.cohort;
