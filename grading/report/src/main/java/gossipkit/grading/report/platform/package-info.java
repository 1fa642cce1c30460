/** Writes a grade as the files that platforms read: JUnit XML, Gradescope's JSON and Markdown. */
package gossipkit.grading.report.platform;
