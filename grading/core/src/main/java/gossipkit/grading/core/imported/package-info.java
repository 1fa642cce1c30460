/** Builds an imported lab, and compiles, links and runs its submissions. The grader reaches it only as a service. */
package gossipkit.grading.core.imported;
