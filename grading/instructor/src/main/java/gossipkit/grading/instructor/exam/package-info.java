/** Other ways to assess a learner: own tests graded by mutants, the bug hunt, and the viva. */
package gossipkit.grading.instructor.exam;
