/** Whole groups under attack, and what their honest members deliver. The guarantees are judged by that alone. */
package gossipkit.tests.quorum.attack;
