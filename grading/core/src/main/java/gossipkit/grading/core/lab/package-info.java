/** The labs of the course, each with its card and its list of checks. */
package gossipkit.grading.core.lab;
