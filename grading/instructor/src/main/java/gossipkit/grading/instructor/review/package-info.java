/** The part of {@code kit verify} that compares the files of a lab with each other, and names those to change. */
package gossipkit.grading.instructor.review;
