/** Grades right and wrong classes of each lab. */
package gossipkit.grading.endtoend.labs;
