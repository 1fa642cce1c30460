/**
 * Keeps what earlier releases offered working: their options, replay tokens and file layout. What only instructors
 * need of this is in {@code gossipkit.grading.instructor.compat}.
 */
package gossipkit.grading.compat;
