/**
 * Runs learners' own tests on right and on wrong implementations.
 *
 * <p><b>What a test knows.</b> Nothing but what an implementation answers. The tests run in the sandbox, and the
 * implementations in the grader. What a test makes with the constructor of the lab's class is a stand-in, the same for
 * all of them. An answer is a value of the vocabulary, or one of three exceptions without a stack. What the rules leave
 * free is left to chance ({@link gossipkit.grading.remote.disguise}), by secret numbers that change with each version of
 * the tests ({@link gossipkit.grading.core.owntests.Rounds}).
 *
 * <p>An imported lab differs: its implementations run beside the tests, and each test runs on all of them.
 *
 * <p><b>What it costs.</b> A test runs on the reference, and the grader replays its calls on every other
 * implementation ({@link gossipkit.grading.core.owntests.Transcript}). It runs again only where an answer differs.
 *
 * <p><b>What luck earns.</b> Next to nothing: see {@link gossipkit.grading.core.owntests.Confirmation}.
 *
 * <p><b>What a cheat can still do.</b> The rules sometimes leave an implementation no choice. An author who may try as
 * often as they like can read the right answers in the reports, and write tests that demand exactly those. They are right
 * tests, although nobody thought about the rules. And all runs of one learner share a JVM: a test that could keep the
 * reference's answers from one run to the next could do the same. So each run has new classes and a new thread, and the
 * gate refuses each known way to leave something in the JDK or in a library.
 */
package gossipkit.grading.core.owntests;
