/** Chooses the version of a git clone that gives each learner the best mark. */
package gossipkit.grading.gradebook.versions;
