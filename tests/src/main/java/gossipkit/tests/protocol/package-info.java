/**
 * The harness that protocol labs share. A lab describes its members in a {@link gossipkit.tests.protocol.Protocol}. Its
 * checks run them as a {@link gossipkit.tests.protocol.LoneMember}, a {@link gossipkit.tests.protocol.ManualGroup} or a
 * {@link gossipkit.tests.protocol.SimulatedGroup}. Each of these records the run for the report's diagram.
 * {@link Roles} adds liars and wrong clocks. A lab that runs its members in another way can still use {@link LoneTrace}
 * and {@link StepLog} for diagrams, and {@link PendingTimers}.
 */
package gossipkit.tests.protocol;
