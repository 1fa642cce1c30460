/**
 * The written mutants as the grader sees them: finds the diffs of the kit and of a course, applies them to a reference,
 * and repairs them after it changes. A handout has neither this module nor the diffs.
 */
package gossipkit.grading.catalogue;
