/** Takes a subject through the steps of a grade: runs the checks, awards the points, and has the failures explained. */
package gossipkit.grading.core.grade;
