/** What happens in the checks of "quorum": scenes and random histories for one member, and storms for a whole group. */
package gossipkit.tests.quorum.history;
