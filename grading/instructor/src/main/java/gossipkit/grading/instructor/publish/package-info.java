/** Writes what leaves the kit: handouts, packages for platforms, and exercise cards. */
package gossipkit.grading.instructor.publish;
