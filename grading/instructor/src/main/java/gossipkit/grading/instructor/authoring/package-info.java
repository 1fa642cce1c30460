/** Creates a new lab, and verifies that the labs keep their promises. */
package gossipkit.grading.instructor.authoring;
