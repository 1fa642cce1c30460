/** {@code kit verify}: checks that a lab keeps its promises, and names the files to change. */
package gossipkit.grading.instructor.review;
