/**
 * Keeps what earlier releases offered to instructors working: their commands, cards and queues. What
 * learners need too is in {@code gossipkit.grading.compat}.
 */
package gossipkit.grading.instructor.compat;
