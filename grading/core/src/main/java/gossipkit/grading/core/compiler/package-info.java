/** Compiles subjects and learners' tests, and passes them through the gate. */
package gossipkit.grading.core.compiler;
