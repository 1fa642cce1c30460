/** Converts what earlier releases have stored in a course. */
package gossipkit.grading.core.compat;
