/** Runs the checks on a subject, replays failing runs, and awards the points. */
package gossipkit.grading.core.engine;
