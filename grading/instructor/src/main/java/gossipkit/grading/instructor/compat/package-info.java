/**
 * Supports instructors' commands, platform cards, queues and results folders from earlier releases. Compatibility code
 * that learners need too is in {@code gossipkit.grading.compat}.
 */
package gossipkit.grading.instructor.compat;
