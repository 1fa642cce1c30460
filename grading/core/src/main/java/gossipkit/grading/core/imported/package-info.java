/** Builds an imported lab, and compiles, links and runs its submissions. The grader calls it only through services. */
package gossipkit.grading.core.imported;
