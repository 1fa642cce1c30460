/** {@code kit verify}: checks that a lab is consistent and grades correctly, and names the files to change. */
package gossipkit.grading.instructor.review;
