/** Writes what leaves the kit: handouts, and packages for platforms. */
package gossipkit.grading.instructor.publish;
