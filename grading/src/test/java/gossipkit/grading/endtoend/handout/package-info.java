/** Writes the learners' repository, and uses it. */
package gossipkit.grading.endtoend.handout;
