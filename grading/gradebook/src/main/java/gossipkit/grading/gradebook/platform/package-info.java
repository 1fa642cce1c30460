/** Reads what learning platforms write: the roster with its learners and teams, and the names in a download. */
package gossipkit.grading.gradebook.platform;
