/**
 * The harness that protocol labs share. A lab describes its members in a {@link gossipkit.tests.protocol.Protocol}. Its
 * checks run them as a {@link gossipkit.tests.protocol.LoneMember}, a {@link gossipkit.tests.protocol.ManualGroup} or a
 * {@link gossipkit.tests.protocol.SimulatedGroup}. Each of these records the run for the report's diagram.
 */
package gossipkit.tests.protocol;
