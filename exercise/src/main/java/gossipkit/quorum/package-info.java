/**
 * The types of the lab "quorum": a group and its certificates, what members send each other, what they ask their hosts
 * to do, and the interface that your class implements. All values are immutable.
 */
package gossipkit.quorum;
