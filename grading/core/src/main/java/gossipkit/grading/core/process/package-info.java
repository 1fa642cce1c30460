/**
 * Starts child processes, exchanges frames with them, limits their CPU time, kills them, and pools workers.
 *
 * <p>Two kinds of child exchange length-prefixed frames with the grader. A {@code ChildProcess} unpacks, compiles or
 * runs a submission, with an almost empty environment. A worker of the {@code WorkerPool} is trusted, takes jobs of a
 * batch or of PIT, and ends when its input closes.
 *
 * <p>On Linux, CPU time comes from {@code /proc}, which also tells how long each thread waited for a core. Elsewhere it
 * comes from the JDK, or from {@code ps} if the JDK tells nothing about a child. Tests replace the
 * {@code CpuTimeSource} to imitate another system.
 */
package gossipkit.grading.core.process;
