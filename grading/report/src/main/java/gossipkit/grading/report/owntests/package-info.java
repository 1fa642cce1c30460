/** The grade of a learner's own tests, as text, JSON and HTML. */
package gossipkit.grading.report.owntests;
