/**
 * The checks of the lab {@code sketch}. {@code history} generates steps, and {@code model} judges them. {@code debrief}
 * has the experiments of the debrief.
 *
 * <p>A check gives its steps to {@code model.History}. {@code model.Model} makes each call and reports the broken
 * clause. The history then decides which task is to blame, and fails the check only for its own.
 *
 * <p>A clause of {@code lab.yaml} is a string in the code, so search for its id, as in {@code "F1.start"}.
 */
package gossipkit.tests.sketch;
