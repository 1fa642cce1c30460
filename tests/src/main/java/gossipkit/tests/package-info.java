/**
 * The harness that the checks of all labs share. {@code grading/docs/WRITING-A-LAB.md} introduces it.
 *
 * <p>The main check of a task plays random histories from {@link Scripts} in a {@link Trial}, beside a model that
 * reports to a {@link Referee}. The {@link Minimiser} shortens a failing history while the same clause breaks. It stops
 * after 60,000 calls for one check. jqwik shrinks the other arguments, within 500 tries and 5,000 calls. A replay token holds the
 * steps of a history, so keep the names of their records and the order of their parts.
 *
 * <p>{@link Holdings} shows a member's state in a report, and {@link HeldObjects} bounds its memory.
 */
package gossipkit.tests;
