/**
 * Simulates a cluster on one thread, with virtual time and one random seed. A {@link gossipkit.sim.Cluster} runs the
 * members of any protocol, injects faults, checks invariants after every step, and records each run in a {@link
 * gossipkit.sim.Trace}. A {@link gossipkit.sim.Simulation} is one of SWIM members. A {@link gossipkit.sim.LoneMember}
 * is a single SWIM member, for tests that play all others.
 */
package gossipkit.sim;
