/** Turns the grades of a batch into the class report and the gradebook. */
package gossipkit.grading.instructor.classroom;
