/** Runs the checks on a subject, and replays failing runs. */
package gossipkit.grading.core.engine;
