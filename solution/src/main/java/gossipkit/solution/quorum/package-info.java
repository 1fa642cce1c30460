/**
 * The reference of the lab "quorum": Bracha's reliable broadcast. Begin with {@link
 * gossipkit.solution.quorum.QuorumMember}.
 */
package gossipkit.solution.quorum;
