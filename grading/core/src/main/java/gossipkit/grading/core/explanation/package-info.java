/**
 * Explains the failures of a grade: it shortens failing runs, adds the state after each call, and finds suspicious
 * lines. Nothing here changes an outcome or the points.
 */
package gossipkit.grading.core.explanation;
