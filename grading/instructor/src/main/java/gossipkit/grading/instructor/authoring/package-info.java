/** Creates a new lab or course, and has the findings that its author is shown. */
package gossipkit.grading.instructor.authoring;
