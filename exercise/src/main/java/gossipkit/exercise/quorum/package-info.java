/** Your code: {@link gossipkit.exercise.quorum.QuorumMember} and your helper classes. */
package gossipkit.exercise.quorum;
