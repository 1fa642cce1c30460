/**
 * Grades many submissions on one machine or through a queue, and keeps the grades so that an interrupted run resumes.
 */
package gossipkit.grading.instructor.batch;
