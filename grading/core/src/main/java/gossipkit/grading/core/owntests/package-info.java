/**
 * Runs learners' own tests on correct implementations and on mutants. {@code grading/docs/SANDBOX.md} says what a test
 * can know of them, and what cheating can still earn.
 *
 * <p>A test runs on the reference, and the grader replays its calls on every other implementation. The test runs again
 * only where an answer differs. In an imported lab calls bypass the grader, so each test runs on all implementations.
 */
package gossipkit.grading.core.owntests;
