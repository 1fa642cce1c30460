/** Translates the replay tokens of earlier releases. */
package gossipkit.grading.replay;
