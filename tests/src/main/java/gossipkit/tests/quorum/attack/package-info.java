/** Runs whole "quorum" groups with lying members. The guarantees judge only what the honest members deliver. */
package gossipkit.tests.quorum.attack;
