/** Finds who has handed in what, when, and for which lab. */
package gossipkit.grading.instructor.classroom.handin;
