/** The inputs of the "quorum" checks: example tests and histories for one member, and storms (runs of a group). */
package gossipkit.tests.quorum.history;
